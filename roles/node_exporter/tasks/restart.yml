---
- name: Restart the node exporter service
  systemd_unit:
    name: prometheus-node-exporter.service
    state: restarted
    daemon_reload: true
