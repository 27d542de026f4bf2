---
- name: Restart Grafana
  systemd_unit:
    name: grafana-server.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
