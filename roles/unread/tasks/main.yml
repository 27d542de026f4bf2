---
- name: Check for a pending restart or reload
  ansible.builtin.import_tasks: find.yml
