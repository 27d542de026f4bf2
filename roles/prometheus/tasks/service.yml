---
- name: Start Prometheus
  systemd_unit:
    name: prometheus.service
    state: started
    enabled: true
    daemon_reload: true
