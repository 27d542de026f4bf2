---
- name: Start haproxy
  systemd_unit:
    name: haproxy.service
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __haproxy_binary.stat.exists
