---
- name: Give Valkey the node's key
  ansible.builtin.import_tasks: key.yml
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists

- name: Check whether this Valkey member replicates without TLS
  ansible.builtin.command:
    argv: [grep, --quiet, ^replica-announce-port, "{{ __valkey_start_file }}"]
  register: __valkey_clear
  changed_when: __valkey_clear.rc == 0
  failed_when: false
  check_mode: false

- name: Move the running Valkey cluster to TLS
  ansible.builtin.include_tasks: move_to_tls.yml
  when: __valkey_clear.rc == 0 and not ansible_check_mode
