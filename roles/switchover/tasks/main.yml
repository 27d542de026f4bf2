---
- name: Validate the switchover request
  ansible.builtin.import_tasks: check.yml

- name: Group the current leader for the switchover
  ansible.builtin.import_tasks: group.yml
