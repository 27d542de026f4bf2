---
# Quorum members restart one at a time, in a separate play. A member that has just started needs no restart.
- name: Mark Valkey for a restart
  ansible.builtin.group_by:
    key: restart_valkey
  changed_when: false
  when: __valkey_started is not changed and __valkey_started is not skipped
  listen: Mark for a restart
