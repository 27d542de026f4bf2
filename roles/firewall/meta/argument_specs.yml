---
argument_specs:
  main:
    short_description: Default-deny firewall for inbound traffic
    options:
      firewall_enabled:
        description: False removes the kit's table and leaves the rest of the node's rules alone.
        type: bool
        default: true
      firewall_rules:
        description: Allowed inbound traffic. All other inbound traffic is dropped.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Purpose of the rule, used as its nftables comment.
            type: str
            required: true
          protocol:
            description: Protocol; `vrrp` has no ports.
            type: str
            choices: [tcp, udp, vrrp]
            default: tcp
          ports:
            description: Destination ports.
            type: list
            elements: int
            default: []
          sources:
            description: Addresses or networks, IPv4 and IPv6 mixed.
            type: list
            elements: str
            required: true
      firewall_extra_rules:
        description: >-
          Further ports to open, each rule with `name`, `ports`, `sources` and `protocol` (tcp by default, or udp).
          See docs/inventory.md.
        type: list
        elements: dict
        default: []
      firewall_undo_seconds:
        description: >-
          The node returns to its previous rules after this many seconds unless a fresh connection from the controller
          confirms the new ones, so that a wrong rule cannot lock the operator out.
        type: int
        default: 60
