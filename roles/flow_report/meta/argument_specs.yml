---
argument_specs:
  main:
    short_description: Validates the stored flows with another LangFlow release
    description:
      - Runs on LangFlow nodes. Lists by owner which flows are fine, get updated or will stop.
    options:
      flow_report_limit:
        description: >-
          Flows to list for each owner and result; 0 lists all. Flows that block an upgrade are always listed.
        type: int
        default: 10
      flow_report_release:
        description: Directory of the release that validates the flows.
        type: path
        default: /opt/langflow/current
      flow_report_running_release:
        description: Directory of the release that runs the flows now. Empty if the node does not have it.
        type: str
        default: /opt/langflow/current
      flow_report_instances:
        description: Tenants whose flows this node validates. An empty name is the default instance.
        type: list
        elements: str
        default: [""]
      flow_report_admin:
        description: The command that runs a script with LangFlow's settings.
        type: path
        default: /usr/local/lib/langflow-ha/langflow-admin
      flow_report_admin_options:
        description: Options of that command that select another database.
        type: list
        elements: str
        default: []
      flow_report_accept_variable:
        description: If set, the role fails when a flow will stop, and names this variable as the override.
        type: str
        default: ""
