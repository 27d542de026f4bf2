---
- name: Wait until Alertmanager is ready
  ansible.builtin.uri:
    url: https://{{ __alertmanager_host }}:{{ alertmanager_port }}/-/ready
    ca_path: "{{ alertmanager_tls_directory }}/ca.crt"
    url_username: "{{ alertmanager_user }}"
    url_password: "{{ alertmanager_password }}"
    force_basic_auth: true
    timeout: 5
  register: __alertmanager_ready
  until: __alertmanager_ready.status == 200
  retries: 30
  delay: 2
  no_log: "{{ alertmanager_no_log }}"
