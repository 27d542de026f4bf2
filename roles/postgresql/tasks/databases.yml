---
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Create roles and databases on the primary
  ansible.builtin.include_tasks:
    file: objects.yml
    apply:
      environment:
        PGOPTIONS: "{{ __postgresql_commit }}"
  when: __postgresql_is_primary
