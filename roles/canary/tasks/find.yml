---
- name: Add the canary node to the canary_here group
  ansible.builtin.group_by:
    key: canary_here
  changed_when: false
