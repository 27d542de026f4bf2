---
- name: Check the variables of this role
  ansible.builtin.import_tasks: validate.yml
- name: Install HAProxy and the unit
  ansible.builtin.import_tasks: install.yml
- name: Configure
  ansible.builtin.import_tasks: configure.yml
- name: Start
  ansible.builtin.import_tasks: service.yml

- name: Look for a unit that no restart has followed
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/systemd/system/backend-proxy.service]
    unread_since: /run/systemd/units/invocation:backend-proxy.service
    unread_notify: Mark for a restart

# HAProxy writes its process id anew at each reload.
- name: Look for a configuration that no reload has followed
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/backend-proxy/haproxy.cfg, /etc/backend-proxy/wait.lua]
    unread_since: /run/backend-proxy/haproxy.pid
    unread_notify: Reload the backend proxy
