---
# A restart ends any playbook run that the receiver started. That run counts as failed, and the next alert after the cooldown retries it.
- name: Restart the overload receiver
  systemd_unit:
    name: langflow-ha-overload.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
