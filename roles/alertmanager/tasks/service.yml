---
- name: Start Alertmanager
  systemd_service:
    name: prometheus-alertmanager.service
    state: started
    enabled: true
    daemon_reload: true
