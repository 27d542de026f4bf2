---
# What waits is on its disk, and LangFlow tries again: it is restarted at once.
- name: Restart the collector
  systemd_service:
    name: langflow-ha-traces.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
