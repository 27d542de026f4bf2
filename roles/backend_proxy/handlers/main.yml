---
# A reload loses nothing: the old worker keeps its connections, and the new one inherits the listeners and server states.
- name: Reload the backend proxy
  ansible.builtin.systemd_service:
    name: backend-proxy.service
    state: reloaded
  when: __backend_proxy_started is not changed and not ansible_check_mode

- name: Mark the backend proxy for a restart
  ansible.builtin.group_by:
    key: restart_backend_proxy
  changed_when: false
  when: __backend_proxy_started is defined and __backend_proxy_started is not changed and not ansible_check_mode
  listen: Mark for a restart
