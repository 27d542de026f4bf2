---
- name: Install langflow-ha-runs
  ansible.builtin.import_tasks: install.yml

- name: Configure langflow-ha-runs
  ansible.builtin.import_tasks: configure.yml

- name: Run langflow-ha-runs
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending restart of langflow-ha-runs
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/langflow-ha/runs.json, /etc/langflow-ha/runs.secrets, /etc/systemd/system/langflow-ha-runs.service]
    unread_since: /run/systemd/units/invocation:langflow-ha-runs.service
    unread_notify: Restart langflow-ha-runs
