---
- name: Start Prometheus
  systemd_service:
    name: prometheus.service
    state: started
    enabled: true
    daemon_reload: true
