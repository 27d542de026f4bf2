---
- name: Detect GPUs
  ansible.builtin.import_tasks: install.yml

- name: Configure the GPU exporter
  ansible.builtin.import_tasks: configure.yml
  when: __gpu_metrics_wanted

- name: Run the GPU exporter
  ansible.builtin.import_tasks: service.yml
  when: __gpu_metrics_wanted

- name: Remove the GPU exporter if no longer needed
  ansible.builtin.import_tasks: remove.yml
  when: __gpu_metrics_unit.stat.exists and not __gpu_metrics_wanted
