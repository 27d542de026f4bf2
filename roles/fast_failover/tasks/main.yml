---
- name: Configure fencing
  ansible.builtin.import_tasks: configure.yml
  when: fast_failover_enabled

- name: Deploy the fast failover daemon
  ansible.builtin.import_role:
    name: node_daemon
  when: fast_failover_enabled
  vars:
    node_daemon_name: langflow-ha-failover
    node_daemon_home: /var/lib/langflow-ha-failover
    node_daemon_program: failover
    node_daemon_config: /etc/langflow-ha/failover.json
    node_daemon_notify: Restart the failover daemon

- name: Start or stop fencing
  ansible.builtin.import_tasks: service.yml
  when: fast_failover_enabled

- name: Remove the fast failover daemon
  ansible.builtin.include_tasks: remove.yml
  when: not fast_failover_enabled
