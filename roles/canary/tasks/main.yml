---
- name: Validate the canary variables
  ansible.builtin.import_tasks: check.yml

- name: Find the canary node
  ansible.builtin.include_tasks: find.yml
  when: inventory_hostname == canary_node
