---
- name: Check the maintenance variables
  ansible.builtin.import_tasks: check.yml

- name: Decide whether the node can change maintenance state
  ansible.builtin.import_tasks: judge.yml
