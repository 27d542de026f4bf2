---
# Alias for playbooks that were written against release 0.1.0.
- name: Run the canary role's entry point report
  ansible.builtin.import_tasks: report.yml
