---
argument_specs:
  main:
    short_description: Checks whether a blank machine can replace a lost node, and asks for confirmation
    description:
      - Runs on the controller and changes nothing.
    options: &options
      replacement_node:
        description: Name of the node, as in the inventory. The new machine has its name and address.
        type: str
        default: ""
      replacement_yes:
        description: Name of the site, to skip the confirmation prompt.
        type: str
        default: ""
      replacement_accept:
        description: With health, the replacement continues even if the remaining nodes are degraded.
        type: list
        elements: str
        default: []
      replacement_nodes:
        description: Names of all nodes.
        type: list
        elements: str
        default: []
      replacement_status:
        description: Current output of C(langflow-ha status --json).
        type: dict
        required: true
  report:
    short_description: Report whether the cluster tolerates a node failure again
    options: *options
