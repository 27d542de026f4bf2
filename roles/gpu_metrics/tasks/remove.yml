---
- name: Stop the GPU exporter
  ansible.builtin.systemd_service:
    name: langflow-ha-gpu.service
    state: stopped
    enabled: false

# Otherwise the node exporter keeps serving stale metrics, and a later installation reports the old GPUs as lost.
- name: Remove the GPU exporter's files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/langflow-ha-gpu.service
    - "{{ __gpu_metrics_link }}"
    - "{{ __gpu_metrics_state }}"
