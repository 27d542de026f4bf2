---
# Restarts immediately, because queued spans are on disk and LangFlow retries.
- name: Restart the trace collector
  systemd_unit:
    name: langflow-ha-traces.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
