---
- name: Install Keepalived
  ansible.builtin.import_tasks: install.yml

- name: Configure Keepalived
  ansible.builtin.import_tasks: configure.yml

# Not at the end of the play: after an interrupted run, the next run would find no change and never reload.
- name: Run pending Keepalived handlers
  ansible.builtin.meta: flush_handlers

- name: Start the Keepalived service
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending Keepalived restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/systemd/system/keepalived.service.d/50-langflow-ha.conf]
    unread_since: /run/systemd/units/invocation:keepalived.service
    unread_notify: Mark keepalived for a restart
