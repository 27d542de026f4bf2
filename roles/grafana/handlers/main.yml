---
- name: Restart Grafana
  ansible.legacy.systemd_service:
    name: grafana-server.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
