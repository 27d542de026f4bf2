---
# No traffic depends on the daemon, so it is restarted at once: a run that is orphaned in that second is closed a second later.
- name: Restart the closing of background runs
  systemd_service:
    name: langflow-ha-runs.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
