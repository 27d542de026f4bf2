---
- name: Validate the flows variables
  ansible.builtin.import_tasks: validate.yml

- name: Validate, compare, push or pull the flows
  ansible.builtin.import_tasks: work.yml
