---
- name: Stop PostgreSQL at the standby site until its rejoin
  ansible.builtin.command: langflow-ha-site detach
  changed_when: true
