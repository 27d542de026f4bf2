---
# Alias for playbooks that were written against release 0.1.0.
- name: Run the restore role's entry point bootstrap
  ansible.builtin.import_tasks: bootstrap.yml
