---
- name: Start and enable Valkey and Sentinel
  systemd_unit:
    name: "{{ item }}"
    state: started
    enabled: true
    daemon_reload: true
  loop: ["{{ __valkey_server_unit }}", "{{ __valkey_sentinel_unit }}"]
  register: __valkey_started
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists

- name: Make Valkey accept both the new and the previous password
  ansible.builtin.import_tasks: accept.yml
  when: valkey_former_password | length > 0

- name: Wait until this Valkey member is ready
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
