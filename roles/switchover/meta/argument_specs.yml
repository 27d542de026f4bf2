---
argument_specs:
  main:
    short_description: Checks whether a switchover is possible now, and finds the current leader
    description:
      - Runs on the controller and changes nothing. It adds the current leader to the group C(switchover_vip), C(switchover_primary) or C(switchover_master).
    options:
      switchover_what:
        description: vip (the virtual IP), primary (PostgreSQL) or master (Valkey).
        type: str
        default: ""
      switchover_to:
        description: >-
          Node to promote to primary, which must be a synchronous standby. Empty selects one. Keepalived chooses the next VIP owner, and Sentinel the
          next master.
        type: str
        default: ""
      switchover_accept:
        description: With health, the switchover runs even if the cluster cannot fail over now.
        type: list
        elements: str
        default: []
      switchover_status:
        description: Current output of C(langflow-ha status --json).
        type: dict
        required: true
