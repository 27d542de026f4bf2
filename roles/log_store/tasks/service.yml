---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the log store's proxy unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-log-gate.service
  register: __log_store_unit
  when: ansible_check_mode

- name: Start and enable the log store and the authenticating proxy
  systemd_unit:
    name: "{{ item }}"
    enabled: true
    state: started
    daemon_reload: true
  loop: [langflow-ha-log-store.service, langflow-ha-log-gate.service]
  when: not ansible_check_mode or __log_store_unit.stat.exists

- name: Run pending log store handlers
  ansible.builtin.meta: flush_handlers

- name: Wait until the log store responds
  ansible.builtin.uri:
    url: https://{{ __log_store_host }}:{{ log_store_port }}/health
    ca_path: "{{ log_store_tls_directory }}/ca.crt"
    url_username: "{{ log_store_user }}"
    url_password: "{{ log_store_password }}"
    force_basic_auth: true
    timeout: 5
  register: __log_store_ready
  until: __log_store_ready.status == 200
  retries: 30
  delay: 2
  no_log: "{{ log_store_no_log }}"
  when: not ansible_check_mode
