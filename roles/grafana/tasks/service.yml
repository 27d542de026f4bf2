---
- name: Start Grafana
  systemd_unit:
    name: grafana-server.service
    state: started
    enabled: true
    daemon_reload: true

# Grafana loads its certificate at startup. Even with `certs_watch_interval`, clients that connect by IP address get the old one.
- name: Check whether Grafana needs a restart for a new certificate
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ grafana_tls_directory }}/node.crt"]
    unread_since: /run/systemd/units/invocation:grafana-server.service
    unread_notify: Restart Grafana

- name: Apply the Grafana configuration
  ansible.builtin.meta: flush_handlers

- name: Wait until Grafana is healthy
  ansible.builtin.uri:
    url: https://{{ __grafana_host }}:{{ grafana_port }}/api/health
    ca_path: "{{ grafana_tls_directory }}/ca.crt"
    timeout: 5
  register: __grafana_health
  until: __grafana_health.status == 200
  retries: 30
  delay: 2
  when: not ansible_check_mode
