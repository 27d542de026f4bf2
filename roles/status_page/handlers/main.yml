---
# These restart immediately, because nothing depends on them and the other balancers keep serving the page.
- name: Restart the node report socket
  systemd_unit:
    name: langflow-ha-report.socket
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the status page
  systemd_unit:
    name: langflow-ha-page.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
