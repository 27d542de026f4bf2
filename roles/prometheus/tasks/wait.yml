---
- name: Wait until Prometheus is ready
  ansible.builtin.uri:
    url: https://{{ __prometheus_host }}:{{ prometheus_port }}/-/ready
    ca_path: "{{ prometheus_tls_directory }}/ca.crt"
    url_username: "{{ prometheus_user }}"
    url_password: "{{ prometheus_password }}"
    force_basic_auth: true
    timeout: 5
  register: __prometheus_ready
  until: __prometheus_ready.status == 200
  retries: 30
  delay: 2
  no_log: "{{ prometheus_no_log }}"
