---
# A check of a first run has no unit yet.
- name: Start the metrics of GPUs
  systemd_service:
    name: langflow-ha-gpu.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __gpu_metrics_unit.stat.exists
