---
# In check mode on a new node, the timer does not exist yet.
- name: Start the retention timer
  systemd_unit:
    name: langflow-ha-retention.timer
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __retention_units is not changed
