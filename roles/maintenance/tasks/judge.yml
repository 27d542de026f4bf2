---
# A node that is already drained passes, so that a second run changes nothing.
- name: Check that the cluster can tolerate losing the node
  ansible.builtin.assert:
    that: >-
      __maintenance_state == 'off' or 'health' in maintenance_accept or __maintenance_is_out or maintenance_status.verdict.can_fail_over
    fail_msg: >-
      {{ maintenance_node }} cannot be taken out of service: {{ maintenance_status.verdict.because | join('; ') }}. The node was not changed. Fix
      that first, or override the check: -e '{"{{ maintenance_accept_setting }}": ["health"]}'
    quiet: true

- name: Check that the node does not have the only copy of the files
  ansible.builtin.assert:
    that: __maintenance_state == 'off' or 'files' in maintenance_accept or not __maintenance_has_files
    fail_msg: >-
      {{ maintenance_node }} cannot be taken out of service: it has the only copy of the files, so uploads and downloads would block until it is
      back. The node was not changed. To override the check: -e '{"{{ maintenance_accept_setting }}": ["files"]}'
    quiet: true

- name: Report the traffic and leader roles that will move off the node
  ansible.builtin.debug:
    msg: "Moving from {{ maintenance_node }} to other nodes: {{ __maintenance_duties | join(', ') or 'nothing' }}"
  when: __maintenance_state == 'on'

- name: Group the node by the requested maintenance state
  ansible.builtin.add_host:
    name: "{{ maintenance_node }}"
    groups: ["maintenance_{{ __maintenance_state }}"]
  changed_when: false
