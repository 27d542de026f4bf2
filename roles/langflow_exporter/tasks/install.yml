---
- name: Create the flow exporter group
  ansible.builtin.group:
    name: langflow-ha-exporter
    system: true
  register: __langflow_exporter_group

- name: Create the flow exporter user
  ansible.builtin.user:
    name: langflow-ha-exporter
    group: langflow-ha-exporter
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the checksum of the flow exporter code
  ansible.builtin.stat:
    path: "{{ langflow_exporter_code }}"
    checksum_algorithm: sha256
  register: __langflow_exporter_code
