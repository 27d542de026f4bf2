---
- name: Start and enable Keepalived
  systemd_unit:
    name: keepalived.service
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __keepalived_binary.stat.exists
