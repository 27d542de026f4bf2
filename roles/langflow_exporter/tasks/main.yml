---
- name: Install the flow exporter
  ansible.builtin.import_tasks: install.yml
  when: langflow_exporter_enabled

- name: Configure the flow exporter
  ansible.builtin.import_tasks: configure.yml
  when: langflow_exporter_enabled

- name: Start the flow exporter service
  ansible.builtin.import_tasks: service.yml
  when: langflow_exporter_enabled

- name: Check for a pending flow exporter restart
  ansible.builtin.import_role:
    name: unread
  when: langflow_exporter_enabled
  vars:
    unread_files:
      - /etc/langflow-ha/exporter.json
      - /etc/langflow-ha/exporter.secrets
      - /etc/systemd/system/langflow-ha-exporter.service
    unread_since: /run/systemd/units/invocation:langflow-ha-exporter.service
    unread_notify: Restart the flow exporter
