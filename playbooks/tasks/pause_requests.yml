---
# Before a switchover: the balancers queue API requests so that they do not fail.
- name: Queue API requests on every balancer
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: hold
  vars:
    haproxy_hold_on: "{{ groups['balancer'] }}"
    # Many clients time out after 10 s. A request that was queued for the whole time must be answered by then.
    haproxy_hold_seconds: 7
