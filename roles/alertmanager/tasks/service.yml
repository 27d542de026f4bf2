---
- name: Start Alertmanager
  systemd_unit:
    name: prometheus-alertmanager.service
    state: started
    enabled: true
    daemon_reload: true
