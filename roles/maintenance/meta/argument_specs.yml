---
argument_specs:
  main:
    short_description: Decide whether a node can enter maintenance
    description:
      - Runs on the controller, changes nothing, and puts the node into the group C(maintenance_on) or C(maintenance_off).
    options:
      maintenance_node:
        description: Name of the node.
        type: str
        default: ""
      maintenance_state:
        description: Use on to enter maintenance and off to leave it.
        type: str
        default: ""
      maintenance_accept:
        description: >-
          Checks to override. C(health) proceeds although the cluster cannot tolerate losing the node now. C(files) proceeds although the
          node has the only copy of the files (the kit's NFS server).
        type: list
        elements: str
        default: []
      maintenance_accept_setting:
        description: Name of the override variable that error messages suggest. Playbooks that start maintenance themselves pass their own.
        type: str
        default: maintenance_accept
      maintenance_nodes:
        description: Names of all nodes.
        type: list
        elements: str
        default: []
      maintenance_status:
        description: Current output of C(langflow-ha status --json).
        type: dict
        required: true
      maintenance_command:
        description: Command on the nodes that controls the health agent.
        type: path
        default: /usr/local/bin/langflow-ha
  agent:
    short_description: Set the maintenance state in the node's health agent
    options:
      maintenance_state:
        description: Use on to enter maintenance and off to leave it.
        type: str
        default: ""
      maintenance_command:
        description: Command on the nodes that controls the health agent.
        type: path
        default: /usr/local/bin/langflow-ha
      maintenance_note: &note
        description: Marker file on a node in maintenance; must equal update_packages_note.
        type: path
        default: /var/lib/langflow-ha-out
  forget:
    short_description: Remove the maintenance marker once the node has caught up
    options:
      maintenance_note: *note
