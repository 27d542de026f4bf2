---
- name: Validate the replacement request
  ansible.builtin.import_tasks: check.yml

- name: Prompt for confirmation of the replacement
  ansible.builtin.import_tasks: ask.yml
