---
- name: Validate the secret rotation
  ansible.builtin.import_tasks: check.yml

- name: Report the pending secret rotation
  ansible.builtin.import_tasks: report.yml
