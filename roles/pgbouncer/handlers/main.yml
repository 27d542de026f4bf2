---
# Only for a changed unit. On the primary, this ends the sessions that are open at that moment.
- name: Restart PgBouncer
  systemd_unit:
    name: langflow-ha-pooler.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
