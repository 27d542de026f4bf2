---
# A restart cuts this balancer's connections: restart the holder of the VIP last, after
# the VIP has moved. A changed configuration needs no restart, only a reload.
- name: Restart haproxy
  systemd_service:
    name: haproxy.service
    state: restarted
    daemon_reload: true

- name: Wait until it answers
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ haproxy_stats_port }}/live
  register: __haproxy_live
  until: __haproxy_live.status == 200
  retries: 20
  delay: 1
  when: not ansible_check_mode
