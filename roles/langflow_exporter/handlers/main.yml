---
# Nothing depends on the exporter, so it restarts immediately. Prometheus handles the counter reset.
- name: Restart the flow exporter
  systemd_unit:
    name: langflow-ha-exporter.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
