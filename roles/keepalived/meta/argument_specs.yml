---
argument_specs:
  main:
    short_description: One virtual IP (IPv4 and IPv6) on exactly one of the balancers.
    options:
      keepalived_node_name:
        type: str
        default: "{{ inventory_hostname | member_name }}"
        description: This node, as it appears in C(keepalived_members).
      keepalived_address:
        type: str
        required: true
        description: IPv4 address of this node; the source of VRRP adverts.
      keepalived_members:
        type: list
        elements: dict
        default: []
        description: Every balancer of the site, in order of preference.
        options:
          name:
            type: str
            required: true
            description: Name of the node.
          address:
            type: str
            required: true
            description: IPv4 address of the node.
      keepalived_interface:
        type: str
        default: ""
        description: Interface for the VIP; empty means the one that has C(keepalived_address).
      keepalived_router_id:
        type: int
        required: true
        description: VRRP router id, 1 to 255, unique in the subnet.
      keepalived_vip_ipv4:
        type: str
        required: true
        description: IPv4 VIP with prefix length.
      keepalived_vip_ipv6:
        type: str
        default: ""
        description: IPv6 VIP with prefix length; empty means none.
      keepalived_timing:
        type: str
        default: balanced
        choices: [conservative, balanced, fast]
        description: >-
          VRRP advert interval of 1 s, 0.3 s or 0.1 s. A dead VIP owner is replaced after slightly more than three intervals.
      keepalived_base_priority:
        type: int
        default: 0
        description: VRRP priority before the tracked file's weight is added; 0 derives it from the order of C(keepalived_members).
      keepalived_tracked_file:
        type: path
        default: /run/langflow-ha/vip-weight
        description: File with the weight that is added to the priority; -254 is FAULT. The playbooks give the health agent the same path.
      keepalived_agent_unit:
        type: str
        default: langflow-ha-agent.service
        description: Unit that updates the tracked file; empty means none, and the weight is 0.
      keepalived_served_by:
        type: str
        default: ""
        description: Unit that serves traffic on the VIP; it is stopped after Keepalived. Empty means none.
      keepalived_keep_connections:
        type: bool
        default: true
        description: Keep open connections when a playbook moves the VIP; false resets them.
      keepalived_hosts:
        type: list
        elements: str
        default: []
        description: Inventory hosts of the balancers, which forward the kept connections.
      keepalived_served_ports:
        type: list
        elements: int
        default: [80, 443, 8443]
        description: TCP ports whose connections are kept. The balancers must reach each other on the first.
      keepalived_drain_seconds:
        type: int
        default: 330
        description: Seconds for which the old VIP owner serves the kept connections.
      keepalived_leave_command:
        type: list
        elements: str
        default: []
        description: >-
          Command (argument list) that drains in-flight requests before a planned VIP move. It may take two seconds at most. Empty means none.
      keepalived_startup_delay_seconds:
        type: float
        default: 2
        description: >-
          Seconds that a starting Keepalived stays out of the election. Must exceed the health agent's interval.
      keepalived_garp_refresh_seconds:
        type: int
        default: 10
        description: Seconds between the VIP owner's repeated gratuitous ARPs and neighbour advertisements.

  restart:
    short_description: Restart Keepalived; if this node owns the VIP, the VIP moves.
    options:
      keepalived_keep_connections:
        type: bool
        default: true
        description: Keep open connections when a playbook moves the VIP; false resets them.

  drain:
    short_description: Wait until the connections that this node kept in a VIP move have ended.
    options: {}

  await:
    short_description: Wait until Keepalived is running.
    options: {}

  prove:
    short_description: Before the first deployment, check that the network delivers the VIP to every balancer.
    options: {}

  leave:
    short_description: Stop and disable Keepalived on a node that is no longer a balancer.
    options: {}

  locate:
    short_description: Add the node to the group vip_owner_true or vip_owner_false.
    options:
      keepalived_vip_ipv4:
        type: str
        required: true
        description: IPv4 VIP with prefix length.
