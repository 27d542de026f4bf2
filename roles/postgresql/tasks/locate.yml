---
# Entry point for later plays: adds the member to the group postgresql_leader_true or postgresql_leader_false.
- name: Read this PostgreSQL member's role
  ansible.builtin.import_tasks: role.yml

- name: Group the PostgreSQL member by leader status
  ansible.builtin.group_by:
    key: postgresql_leader_{{ __postgresql_leads | lower }}
  changed_when: false
