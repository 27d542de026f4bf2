---
# Nothing depends on the daemon, so it is restarted at once: its counters begin anew, which Prometheus knows of.
- name: Restart the metrics of flows
  systemd_service:
    name: langflow-ha-exporter.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
