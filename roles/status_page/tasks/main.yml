---
# The password and the node report units need the group and the checksum, and must exist before the page starts.
- name: Install the status page
  ansible.builtin.import_role:
    name: node_daemon
    tasks_from: install
  vars:
    node_daemon_name: langflow-ha-page

- name: Configure the status page
  ansible.builtin.import_tasks: configure.yml

- name: Run the status page
  ansible.builtin.import_tasks: service.yml
