---
- name: Restart PowerDNS
  systemd_unit:
    name: pdns.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
