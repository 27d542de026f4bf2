---
- name: Validate maintenance_node and maintenance_state
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ maintenance_node in maintenance_nodes }}"
      message: >-
        maintenance_node is "{{ maintenance_node }}": name one of {{ maintenance_nodes | join(', ') }}, as in -e maintenance_node=…
    - that: "{{ __maintenance_state in ['on', 'off'] }}"
      message: 'maintenance_state is "{{ maintenance_state }}": use -e maintenance_state=on to take the node out of service, or off to bring it back.'
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
