---
# Entry point for later plays. Puts the member into the group valkey_master_true or valkey_master_false.
- name: Read this member's Valkey role
  ansible.builtin.import_tasks: role.yml

- name: Group the member by Valkey role
  ansible.builtin.group_by:
    key: valkey_master_{{ __valkey_is_master | lower }}
  changed_when: false
