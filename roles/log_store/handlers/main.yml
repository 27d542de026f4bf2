---
# The shippers keep undelivered logs, so both services can restart immediately.
- name: Restart the log store
  systemd_unit:
    name: langflow-ha-log-store.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the log store's proxy
  systemd_unit:
    name: langflow-ha-log-gate.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
