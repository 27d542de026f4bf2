---
- name: Remove the adoption copies from this node
  ansible.builtin.file:
    path: "{{ __adopt_work }}"
    state: absent
  check_mode: false
  changed_when: false

- name: Remove the copy of a PostgreSQL source
  ansible.builtin.include_tasks: postgresql_drop.yml
  when: __adopt_from_postgresql
