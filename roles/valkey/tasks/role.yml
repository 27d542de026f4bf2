---
# For __valkey_is_master. A member that does not answer is not the master.
- name: Query the Valkey server's role
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} role"
  register: __valkey_role
  changed_when: false
  check_mode: false
  failed_when: false
