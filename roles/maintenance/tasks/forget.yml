---
- name: Remove the maintenance marker from the node
  ansible.builtin.file:
    path: "{{ maintenance_note }}"
    state: absent
