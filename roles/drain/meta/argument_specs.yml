---
argument_specs:
  main:
    short_description: Lets LangFlow's executing runs finish before a planned stop
    options:
      drain_tenant:
        type: str
        default: ""
        description: The tenant to drain. Empty means the node with all its tenants.
      drain_seconds:
        type: int
        default: 300
        description: Seconds that a drain waits for executing runs.
      drain_maintenance_marker:
        type: path
        default: /var/lib/langflow-ha-out
        description: File that exists while the node is in maintenance, and therefore stays drained.
      drain_backend_units:
        type: list
        elements: str
        default: []
        description: Units that keep running at a shutdown until LangFlow has stopped. They need not exist.
