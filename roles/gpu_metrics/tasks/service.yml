---
# In check mode on a new node, the unit does not exist yet.
- name: Start and enable the GPU exporter
  systemd_unit:
    name: langflow-ha-gpu.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __gpu_metrics_unit.stat.exists
