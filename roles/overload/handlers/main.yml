---
# A run that it began ends with it, and counts as failed: the message after the cooldown begins it anew.
- name: Restart the receiver
  systemd_service:
    name: langflow-ha-overload.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
