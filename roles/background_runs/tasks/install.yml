---
- name: Create the langflow-ha-runs group
  ansible.builtin.group:
    name: langflow-ha-runs
    system: true
  register: __background_runs_group

- name: Create the langflow-ha-runs user
  ansible.builtin.user:
    name: langflow-ha-runs
    group: langflow-ha-runs
    system: true
    home: /var/lib/langflow-ha-runs
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the checksum of the langflow-ha-runs code
  ansible.builtin.stat:
    path: "{{ background_runs_code }}"
    checksum_algorithm: sha256
  register: __background_runs_code
