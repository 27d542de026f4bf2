---
# A restart closes this balancer's connections, so restart the VIP owner last, after the VIP has moved.
# A configuration change needs only a reload.
- name: Restart haproxy
  systemd_unit:
    name: haproxy.service
    state: restarted
    daemon_reload: true

- name: Wait until HAProxy answers
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ haproxy_stats_port }}/live
  register: __haproxy_live
  until: __haproxy_live.status == 200
  retries: 20
  delay: 1
  when: not ansible_check_mode
