---
- name: Remove the adoption copies and scripts from this node
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ __adopt_work }}", "{{ __adopt_script }}", "{{ __adopt_to_share }}"]
  check_mode: false
  changed_when: false

- name: Remove the copy of a PostgreSQL source
  ansible.builtin.include_tasks: postgresql_drop.yml
  when: __adopt_from_postgresql
