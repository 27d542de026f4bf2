---
- name: Deploy langflow-ha-runs
  ansible.builtin.import_role:
    name: node_daemon
  vars:
    node_daemon_name: langflow-ha-runs
    node_daemon_home: /var/lib/langflow-ha-runs
    node_daemon_program: runs
    node_daemon_config: /etc/langflow-ha/runs.json
    node_daemon_secrets: /etc/langflow-ha/runs.secrets
    node_daemon_no_log: "{{ background_runs_no_log }}"
    node_daemon_notify: Restart langflow-ha-runs

- name: Check for a pending restart of langflow-ha-runs
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/langflow-ha/runs.json, /etc/langflow-ha/runs.secrets, /etc/systemd/system/langflow-ha-runs.service]
    unread_since: /run/systemd/units/invocation:langflow-ha-runs.service
    unread_notify: Restart langflow-ha-runs

- name: Deploy langflow-ha-runs for each tenant
  ansible.builtin.include_tasks: tenant.yml
  loop: "{{ background_runs_tenants }}"
  loop_control:
    loop_var: __background_runs_tenant
    label: "{{ __background_runs_tenant.name }}"
