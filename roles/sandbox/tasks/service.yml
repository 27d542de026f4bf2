---
# A running LangFlow keeps its Squid until both restart.
- name: Start the egress proxy
  systemd_unit:
    name: "{{ __sandbox_unit }}"
    state: "{{ 'restarted' if __sandbox_squid_configuration is changed and not __sandbox_langflow.stat.exists else 'started' }}"
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __sandbox_unit_files is not changed

- name: Check whether the sandbox's rules are loaded
  ansible.builtin.command:
    argv: [/usr/sbin/nft, list, chain, inet, "{{ __sandbox_table }}", output]
  register: __sandbox_loaded
  changed_when: __sandbox_loaded.rc != 0
  failed_when: false
  check_mode: false
  when: __sandbox_langflow.stat.exists
  notify: "{{ __sandbox_notify }}"

- name: Load the missing rules of a running tenant
  ansible.builtin.command:
    argv: [/usr/sbin/nft, --define, "confined={{ __sandbox_confined_user }}", --file, "{{ __sandbox_rules_file }}"]
  changed_when: true
  when: sandbox_instance | length > 0 and __sandbox_loaded.rc | default(0) != 0

- name: Check whether the sandbox has a pending restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ __sandbox_rules_file }}", "{{ __sandbox_squid_file }}", "{{ __sandbox_drop_in }}", "{{ __sandbox_units }}/{{ __sandbox_unit }}"]
    unread_since: "{{ __sandbox_langflow_started }}"
    unread_notify: Apply the sandbox
  when: sandbox_instance | length == 0
