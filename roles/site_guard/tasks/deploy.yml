---
- name: Install the site guard's commands
  ansible.builtin.import_tasks: install.yml

- name: Deploy the site guard daemon
  ansible.builtin.import_role:
    name: node_daemon
  vars:
    node_daemon_name: langflow-ha-site
    node_daemon_program: site
    node_daemon_config: /etc/langflow-ha/site.json
    node_daemon_notify: Restart the site guard

- name: Check for a pending restart of the site guard
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/langflow-ha/site.json, /etc/systemd/system/langflow-ha-site.service]
    unread_since: /run/systemd/units/invocation:langflow-ha-site.service
    unread_notify: Restart the site guard

- name: Initialize the site's record
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode

# Last, so that a refused site keeps running without the guard's permits.
- name: Make Patroni and LangFlow obey the site guard
  ansible.builtin.import_tasks: configure.yml
