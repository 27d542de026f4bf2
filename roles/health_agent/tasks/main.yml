---
- name: Install the health agent
  ansible.builtin.import_tasks: install.yml

- name: Configure the health agent
  ansible.builtin.import_tasks: configure.yml

- name: Run the health agent
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending restart of the health agent
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files:
      - /etc/langflow-ha/agent.json
      - /etc/systemd/system/langflow-ha-agent.service
      - /etc/systemd/system/langflow-ha-restart.path
      - /etc/systemd/system/langflow-ha-restart.service
    unread_since: /run/systemd/units/invocation:langflow-ha-agent.service
    unread_notify: Mark health agent for restart
