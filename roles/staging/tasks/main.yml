---
- name: Load production's backup after a confirmation
  ansible.builtin.import_tasks: load.yml
