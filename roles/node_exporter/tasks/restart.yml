---
- name: Restart the exporter
  systemd_service:
    name: prometheus-node-exporter.service
    state: restarted
    daemon_reload: true
