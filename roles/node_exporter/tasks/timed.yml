---
# Alias for playbooks that were written against release 0.1.0.
- name: Run the node_exporter role's entry point duration
  ansible.builtin.import_tasks: duration.yml
