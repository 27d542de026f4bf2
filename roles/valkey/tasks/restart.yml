---
# For a play with serial 1. A master switches over first, so that clients see a planned switchover instead of a crash.
- name: Switch over if this member is the Valkey master
  ansible.builtin.import_tasks: hand_over.yml

- name: Restart the Valkey server
  systemd_unit:
    name: "{{ __valkey_server_unit }}"
    state: restarted
    daemon_reload: true

- name: Restart Sentinel
  ansible.builtin.systemd_service:
    name: "{{ __valkey_sentinel_unit }}"
    state: restarted

- name: Wait until this Valkey member is ready
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
