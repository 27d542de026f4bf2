---
# For a node that is no longer a balancer and has released the VIP.
- name: Check whether this role configured HAProxy
  ansible.builtin.stat:
    path: /etc/systemd/system/haproxy.service.d/50-langflow-ha.conf
  register: __haproxy_unit

- name: Stop and disable HAProxy
  ansible.builtin.systemd_service:
    name: haproxy.service
    state: stopped
    enabled: false
  when: __haproxy_unit.stat.exists
