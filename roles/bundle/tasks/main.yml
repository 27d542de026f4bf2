---
- name: Build the offline bundle
  ansible.builtin.import_tasks: make.yml
