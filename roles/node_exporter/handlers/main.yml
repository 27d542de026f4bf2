---
# Neither a quorum nor traffic depends on the exporter, so it restarts immediately.
- name: Restart the node exporter
  systemd_unit:
    name: prometheus-node-exporter.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
