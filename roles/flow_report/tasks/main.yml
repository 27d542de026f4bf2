---
- name: Validate the stored flows
  ansible.builtin.import_tasks: gather.yml

- name: Report on the stored flows
  ansible.builtin.import_tasks: report.yml
