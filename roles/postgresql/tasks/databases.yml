---
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Create roles and databases on the primary
  ansible.builtin.include_tasks: objects.yml
  when: __postgresql_is_primary
