---
argument_specs:
  main:
    short_description: Checks whether nodes can be removed permanently, and asks for confirmation
    description:
      - Runs on the controller, changes nothing, and puts the nodes into the group C(removal_leaving).
    options: &options
      removal_nodes:
        description: Names of the nodes to remove. They must no longer be in any component's inventory group.
        type: list
        elements: str
        default: []
      removal_yes:
        description: Name of the site, to skip the confirmation prompt.
        type: str
        default: ""
      removal_accept:
        description: >-
          Failed checks to override: health (the remaining nodes are degraded), gone (a node to remove is unreachable and will never return).
        type: list
        elements: str
        default: []
      removal_status:
        description: Current output of C(langflow-ha status --json) for the remaining nodes.
        type: dict
        required: true
  reach:
    short_description: Check whether the node is reachable and which services it runs
    options:
      removal_accept:
        description: With gone, an unreachable node is accepted as permanently lost.
        type: list
        elements: str
        default: []
  leave:
    short_description: Stop all services except etcd on the node to remove
    options:
      removal_units:
        description: Patterns of the units to stop and disable on a removed node, in this order.
        type: list
        elements: str
        default:
          - langflow.service
          - langflow-ha-agent.service
          - keepalived.service
          - haproxy.service
          - langflow-ha-*.timer
          - langflow-ha-*.path
          - langflow-ha-*.socket
          - langflow-ha-*.service
          - patroni.service
          - valkey-sentinel.service
          - redis-sentinel.service
          - valkey-server.service
          - redis-server.service
          - backend-proxy.service
          - prometheus*.service
      removal_kept_units:
        description: Units that keep running even if a pattern matches them.
        type: list
        elements: str
        default: [langflow-ha-firewall.service]
  moved:
    short_description: Stop the kit's units on a remaining node after their work has moved to other nodes
    options:
      removal_moved_units:
        description: Units that are stopped and disabled where the kit has configured them.
        type: list
        elements: str
        default: []
  report:
    short_description: Report whether the cluster tolerates a node failure, and the remaining manual steps
    options: *options
