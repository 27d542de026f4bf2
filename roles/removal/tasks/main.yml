---
- name: Validate the removal request
  ansible.builtin.import_tasks: check.yml

- name: Prompt for confirmation of the removal
  ansible.builtin.import_tasks: ask.yml

- name: Group the nodes to remove
  ansible.builtin.import_tasks: group.yml
