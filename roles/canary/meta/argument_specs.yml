---
argument_specs:
  main:
    short_description: Check whether a node can be a canary
    description:
      - Runs on the LangFlow nodes, changes nothing, and puts the node into the group C(canary_here).
    options: &options
      canary_node:
        description: Name of the node that runs the new version.
        type: str
        default: ""
      canary_share:
        description: Percentage of all requests that the canary gets. At least 1, and less than an equal share.
        type: float
        default: 10
      canary_minutes:
        description: Minutes that the canary serves before it is compared with the other nodes. 0 skips the comparison.
        type: float
        default: 10
      canary_requests:
        description: Minimum number of requests to the canary, and to the other nodes. With fewer, the verdict is "undecided".
        type: int
        default: 200
      canary_decide:
        description: Whether playbooks/canary.yml promotes or aborts automatically. It fails if the verdict is "undecided".
        type: bool
        default: false
      canary_nodes:
        description: Names of all LangFlow nodes.
        type: list
        elements: str
        default: []
      canary_policy:
        description: Load balancing policy (C(haproxy_backend_policy)). Only balance supports traffic shares.
        type: str
        default: balance
      canary_agent:
        description: The health agent's command on the nodes.
        type: path
        default: /usr/local/bin/langflow-ha
      canary_command:
        description: The command C(langflow-ha) on the controller.
        type: path
        required: true
      canary_inventory:
        description: Inventory passed to C(canary_command).
        type: path
        required: true
  put:
    short_description: Set the canary's traffic share in its health agent
    options: *options
  compare:
    short_description: Wait, then compare the canary with the other nodes
    options: *options
  report:
    short_description: Show the commands to promote or abort; fail if canary_decide is set and nothing was decided
    options:
      <<: *options
      canary_version:
        description: Version that the canary runs.
        type: str
        default: ""
      canary_former_version:
        description: Version that the other nodes run.
        type: str
        default: ""
  lift:
    short_description: Restore the node's full traffic share
    options:
      canary_agent:
        description: The health agent's command on the nodes.
        type: path
        default: /usr/local/bin/langflow-ha
