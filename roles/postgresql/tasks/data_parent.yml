---
- name: Inspect the parent of the PostgreSQL data directory
  ansible.builtin.stat:
    path: "{{ __postgresql_elsewhere }}"
  register: __postgresql_place

# The owner of an existing directory is never changed, because it may be a system directory.
- name: Check that postgres owns the parent of the data directory
  ansible.builtin.assert:
    that: not __postgresql_place.stat.exists or __postgresql_place.stat.pw_name == 'postgres'
    fail_msg: >-
      postgresql_data_dir={{ postgresql_data_dir }}: copies of the database are created in its parent directory, but {{ __postgresql_elsewhere }}
      belongs to {{ __postgresql_place.stat.pw_name | default('an unknown user') }}, not to postgres. Set it one directory deeper, such as
      {{ __postgresql_elsewhere | regex_replace('/$', '') }}/postgresql/{{ postgresql_scope }}.
    quiet: true

- name: Create the parent of the PostgreSQL data directory
  ansible.builtin.file:
    path: "{{ __postgresql_elsewhere }}"
    state: directory
    owner: postgres
    group: postgres
    mode: "0755"
  when: not __postgresql_place.stat.exists
