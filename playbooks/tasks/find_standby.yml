---
# Makes __at_standby true for the rest of the run if this site does not write. That is runtime state, so the inventory cannot tell.
- name: Read the standby marker
  ansible.builtin.stat:
    path: "{{ __standby_marker }}"
    get_checksum: false
  register: __standby_marked
  # Each playbook has its own rule for an unreachable node.
  ignore_unreachable: true

- name: Group the nodes of a standby site
  ansible.builtin.group_by:
    key: standby_site
  changed_when: false
  when: __standby_marked.stat.exists | default(false)
