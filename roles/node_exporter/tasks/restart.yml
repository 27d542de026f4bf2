---
- name: Restart the exporter
  ansible.legacy.systemd_service:
    name: prometheus-node-exporter.service
    state: restarted
    daemon_reload: true
