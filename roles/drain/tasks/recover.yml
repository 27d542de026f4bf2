---
- name: Remove a drain marker unless the node is in maintenance  # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [rm, "{{ __drain_marker }}"]
    removes: "{{ __drain_marker }}"
    creates: "{{ drain_maintenance_marker }}"
