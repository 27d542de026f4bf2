---
- name: Install HAProxy
  ansible.builtin.import_tasks: install.yml

- name: Check that a balancer without TLS to LangFlow can switch to it
  ansible.builtin.import_tasks: reach.yml

- name: Configure HAProxy
  ansible.builtin.import_tasks: configure.yml

# Flush now: if the run were interrupted before the end of the play, the next run would see no change and never reload.
- name: Apply the HAProxy configuration
  ansible.builtin.meta: flush_handlers

- name: Run HAProxy
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending restart of HAProxy
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/systemd/system/haproxy.service.d/50-langflow-ha.conf]
    unread_since: /run/systemd/units/invocation:haproxy.service
    unread_notify: Mark haproxy for a restart
