---
- name: Check whether nvidia-smi is installed
  ansible.builtin.stat:
    path: "{{ gpu_metrics_command }}"
    get_checksum: false
    get_mime: false
  register: __gpu_metrics_program

- name: Check whether the GPU exporter's unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-gpu.service
    get_checksum: false
    get_mime: false
  register: __gpu_metrics_unit

# A shared image may include nvidia-smi on nodes without a GPU. Once installed, the exporter stays even if a GPU disappears.
- name: List the node's GPUs
  ansible.builtin.command:
    argv: [timeout, --kill-after=5, "30", "{{ gpu_metrics_command }}", --list-gpus]
  register: __gpu_metrics_cards
  changed_when: false
  failed_when: false
  check_mode: false
  when: gpu_metrics_enabled and __gpu_metrics_program.stat.exists and not __gpu_metrics_unit.stat.exists

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false
  when: __gpu_metrics_wanted
