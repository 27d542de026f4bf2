---
# For a play with serial 1. A master hands over first, so clients see a planned switch, not a crash.
- name: Hand over, where this member is the master
  ansible.builtin.import_tasks: hand_over.yml

- name: Restart the server
  systemd_service:
    name: "{{ __valkey_server_unit }}"
    state: restarted
    daemon_reload: true

- name: Restart Sentinel
  ansible.builtin.systemd_service:
    name: "{{ __valkey_sentinel_unit }}"
    state: restarted

- name: Wait until this member serves
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
