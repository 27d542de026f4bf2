---
argument_specs:
  main:
    short_description: One virtual IP (IPv4 and IPv6) on exactly one of the balancers.
    options:
      keepalived_node_name:
        type: str
        default: "{{ inventory_hostname }}"
        description: This node, as it appears in C(keepalived_members).
      keepalived_address:
        type: str
        required: true
        description: Own IPv4 address; adverts are sent from it.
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
        description: Interface that carries the VIP; empty means the one that carries C(keepalived_address).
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
          Interval of the adverts, 1 s, 0.3 s or 0.1 s. A dead owner is replaced after a little more than three of them.
      keepalived_base_priority:
        type: int
        default: 0
        description: VRRP priority before the tracked file's weight; 0 means from the order of C(keepalived_members).
      keepalived_tracked_file:
        type: path
        default: /run/langflow-ha/vip-weight
        description: Weight added to the priority; -254 is FAULT. The playbooks give the health agent the same path.
      keepalived_agent_unit:
        type: str
        default: langflow-ha-agent.service
        description: Unit that keeps the tracked file up to date; empty means nobody does and the weight is 0.
      keepalived_served_by:
        type: str
        default: ""
        description: Unit that answers at the VIP; it is stopped after Keepalived. Empty means none.
      keepalived_leave_command:
        type: list
        elements: str
        default: []
        description: >-
          Program and arguments that end the requests in flight before the VIP is given up on purpose. It has two seconds. Empty means nothing.
      keepalived_startup_delay_seconds:
        type: float
        default: 2
        description: >-
          Seconds that a starting keepalived keeps out of the election. Longer than a tick of the health agent.
      keepalived_garp_refresh_seconds:
        type: int
        default: 10
        description: Seconds between repeated gratuitous ARPs and neighbour advertisements of the owner.

  restart:
    short_description: Restart Keepalived; an owner hands the VIP over.
    options: {}

  await:
    short_description: Wait until Keepalived runs.
    options: {}

  leave:
    short_description: Stop Keepalived for good on a node that is no balancer any more.
    options: {}

  locate:
    short_description: Group the node by whether it owns the VIP, in vip_owner_true or vip_owner_false.
    options:
      keepalived_vip_ipv4:
        type: str
        required: true
        description: IPv4 VIP with prefix length.
