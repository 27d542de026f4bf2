---
- name: Validate the backend proxy's variables
  ansible.builtin.import_tasks: validate.yml
- name: Install HAProxy and the backend proxy's unit
  ansible.builtin.import_tasks: install.yml
- name: Connect the backend proxy to an external database
  ansible.builtin.include_tasks: external.yml
  when: backend_proxy_database_method == 'external'
- name: Configure the backend proxy
  ansible.builtin.import_tasks: configure.yml
- name: Start the backend proxy
  ansible.builtin.import_tasks: service.yml
- name: Limit the sessions of the external database's login
  ansible.builtin.include_tasks: limits.yml
  when: backend_proxy_login_statements | length > 0

- name: Check for a pending restart of the backend proxy
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/systemd/system/backend-proxy.service]
    unread_since: /run/systemd/units/invocation:backend-proxy.service
    unread_notify: Mark for a restart

# HAProxy rewrites its PID file on every reload.
- name: Check for a pending reload of the backend proxy
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/backend-proxy/haproxy.cfg, /etc/backend-proxy/wait.lua, /etc/backend-proxy/inbound.lua]
    unread_since: /run/backend-proxy/haproxy.pid
    unread_notify: Reload the backend proxy

- name: Open the backend proxy's port for PgBouncer
  ansible.builtin.import_tasks: pooler.yml
  when: backend_proxy_pooler_port | int > 0
