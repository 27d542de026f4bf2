---
- name: Configure the journal
  ansible.builtin.import_tasks: journal.yml
  when: log_shipper_enabled

- name: Deploy the log shipper
  ansible.builtin.import_role:
    name: node_daemon
  when: log_shipper_enabled
  vars:
    node_daemon_name: langflow-ha-ship
    node_daemon_program: ship
    node_daemon_config: /etc/langflow-ha/ship.json
    node_daemon_notify: Restart the log shipper
