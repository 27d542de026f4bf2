---
- name: Deploy the flow exporter
  ansible.builtin.import_role:
    name: node_daemon
  when: langflow_exporter_enabled
  vars:
    node_daemon_name: langflow-ha-exporter
    node_daemon_program: exporter
    node_daemon_config: /etc/langflow-ha/exporter.json
    node_daemon_secrets: /etc/langflow-ha/exporter.secrets
    node_daemon_no_log: "{{ langflow_exporter_no_log }}"
    node_daemon_notify: Restart the flow exporter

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
