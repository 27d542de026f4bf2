---
- name: Write the GPU exporter's unit
  service_file:
    src: langflow-ha-gpu.service.j2
    dest: /etc/systemd/system/langflow-ha-gpu.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the GPU metrics service

# The textfile directory belongs to root, and the daemon is unprivileged.
- name: Link the GPU metrics into the node exporter's textfile directory
  ansible.builtin.file:
    src: "{{ __gpu_metrics_state }}/metrics.prom"
    dest: "{{ __gpu_metrics_link }}"
    state: link
    force: true
    follow: false
