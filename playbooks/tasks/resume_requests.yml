---
- name: Release the queued API requests on every balancer
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: hold
  vars:
    haproxy_hold_on: "{{ groups['balancer'] }}"
    haproxy_hold_seconds: 0
