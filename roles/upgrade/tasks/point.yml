---
# Alias for playbooks that were written against release 0.1.0.
- name: Run the upgrade role's entry point restore_point
  ansible.builtin.import_tasks: restore_point.yml
