---
# Restarts immediately, because nothing depends on the daemon and it persists its list of GPUs.
- name: Restart the GPU metrics service
  systemd_unit:
    name: langflow-ha-gpu.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
