---
# For a play with serial: 1. Closes this node's database and queue connections, so drain LangFlow first.
- name: Restart the backend proxy
  systemd_unit:
    name: backend-proxy.service
    state: restarted
    daemon_reload: true

- name: Wait for the backend proxy after the restart
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
