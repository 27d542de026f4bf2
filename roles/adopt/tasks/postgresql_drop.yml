---
- name: Find the PostgreSQL primary and drop the temporary database
  adopt_restore:
    state: absent
    name: "{{ __adopt_scratch }}"
    mark: "{{ adopt_mark }}"
    dump: "{{ __adopt_dump }}"
  loop: "{{ adopt_database_hosts }}"
  register: __adopt_members
  delegate_to: "{{ item }}"
  become: true
  become_user: postgres
  environment: "{{ __adopt_libpq }}"
  # An unreachable host would end the play without its rescue, which starts the old instance again.
  ignore_unreachable: true
  changed_when: false
  check_mode: false
