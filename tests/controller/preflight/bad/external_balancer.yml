---
# Behind an external load balancer.
- name: an external balancer in another subnet that sends the PROXY protocol
  set:
    vip_ipv4: 192.0.2.7/24
    external_balancer_networks: [192.0.2.7]
    haproxy_proxy_protocol_networks: [192.0.2.7]
  expect: []

- name: bad settings for an external balancer
  set:
    external_balancer_networks: [lb.example.org]
    external_balancer_detection_seconds: 0
    drill_schedule_drill: keepalived-kill
  expect:
    - message: 'external_balancer_networks = lb.example.org: is not an address or a network'
      fix: write it like 192.0.2.7 or 192.0.2.0/28
    - message: 'external_balancer_detection_seconds = 0: is not between 1 and 300'
      fix: give the time that the load balancer needs to mark a target up or down
    - message: >-
        drill_schedule_drill = keepalived-kill: needs Keepalived, which does not run behind an external load balancer
      fix: use haproxy-kill
