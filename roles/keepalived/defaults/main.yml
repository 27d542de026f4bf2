---
# This node, as it appears in keepalived_members.
keepalived_node_name: "{{ inventory_hostname | member_name }}"
# Every balancer of the site, in order of preference: [{name: n1, address: 192.0.2.11}, ...]
keepalived_members: []
# Interface for the VIP; empty = the one that has keepalived_address.
keepalived_interface: ""
# IPv6 VIP with prefix length; empty = none.
keepalived_vip_ipv6: ""
# conservative (advert every 1 s), balanced (0.3 s) or fast (0.1 s)
keepalived_timing: balanced
# 0 = 200 for the first member, lower for each following member.
keepalived_base_priority: 0
# Integer that the health agent writes; added to the priority, -254 is FAULT.
keepalived_tracked_file: /run/langflow-ha/vip-weight
# Unit that updates the tracked file; empty = none, and the weight is 0.
keepalived_agent_unit: langflow-ha-agent.service
# Unit that serves traffic on the VIP; it is stopped after Keepalived. Empty = none.
keepalived_served_by: ""
# Keep open connections when a playbook moves the VIP; false resets them.
keepalived_keep_connections: true
# Inventory hosts of the balancers, which forward the kept connections.
keepalived_hosts: []
# TCP ports whose connections are kept. The balancers must reach each other on the first.
keepalived_served_ports: [80, 443, 8443]
# Seconds for which the old VIP owner serves the kept connections.
keepalived_drain_seconds: 330
# Command (argument list) that drains in-flight requests before a planned VIP move. It may take two seconds at most. Empty = none.
keepalived_leave_command: []
# Seconds that a starting Keepalived stays out of the election. Must exceed the health agent's
# interval, so that the new owner has its bonus before the previous owner returns.
keepalived_startup_delay_seconds: 2
# Seconds between the VIP owner's repeated gratuitous ARPs and neighbour advertisements.
keepalived_garp_refresh_seconds: 10
