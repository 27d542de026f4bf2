---
# Alias for playbooks that were written against release 0.1.0.
- name: Run the langflow role's entry point rollback
  ansible.builtin.import_tasks: rollback.yml
