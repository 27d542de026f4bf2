---
- name: Compare the shared settings with the last full deployment
  ansible.builtin.import_tasks: compare.yml
