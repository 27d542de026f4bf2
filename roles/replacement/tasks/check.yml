---
- name: Check the replacement request and the health of the remaining nodes
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ replacement_node in replacement_nodes }}"
      message: >-
        replacement_node is "{{ replacement_node }}": name one of {{ replacement_nodes | join(', ') }}, as in -e replacement_node=…
        The new machine takes its name and address.
    - that: "{{ __replacement_holes | length == 0 or 'health' in replacement_accept }}"
      message: >-
        The remaining nodes do not provide every service: {{ __replacement_holes | join('; ') }}. Bring them back first, because the new node
        copies its data from them, or override the check: -e '{"replacement_accept": ["health"]}'
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"

- name: Show the replacement plan
  ansible.builtin.debug:
    msg: "{{ __replacement_summary }}"
  when: ansible_check_mode
