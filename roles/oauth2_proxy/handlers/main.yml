---
# Restarts immediately, because the sessions are in the browsers and HAProxy waits for the new process.
- name: Restart oauth2-proxy
  systemd_unit:
    name: langflow-ha-sso.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
