---
# Nothing depends on the daemon, and it remembers the cards: it is restarted at once.
- name: Restart the metrics of GPUs
  systemd_service:
    name: langflow-ha-gpu.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
