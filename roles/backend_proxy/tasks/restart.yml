---
# For a play with serial 1. Cuts this node's connections to database and queue: drain LangFlow first.
- name: Restart the backend proxy
  systemd_service:
    name: backend-proxy.service
    state: restarted
    daemon_reload: true

- name: Wait until it answers
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
