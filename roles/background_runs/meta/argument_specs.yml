---
argument_specs:
  main:
    short_description: Fail or repeat the runs whose LangFlow process is gone
    description:
      - The daemon also tells the local LangFlow when to take no queued runs, and when it is cut off.
    options:
      background_runs_node_name:
        description: This node's name, one of the LangFlow nodes.
        type: str
        required: true
      background_runs_members:
        description: Every node that runs a health agent. The majority is counted over these.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node., type: str, required: true}
          address: {description: Cluster address of the node., type: str, required: true}
      background_runs_langflows:
        description: The nodes that run a LangFlow.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node., type: str, required: true}
          address: {description: Address at which its LangFlow answers., type: str, required: true}
      background_runs_database_password:
        description: Password of background_runs_database_user.
        type: str
        required: true
        no_log: true
      background_runs_repeatable_flows:
        description: >-
          IDs of the flows that are safe to run twice. Their lost runs start again, at most three times.
          A tenant has its own list, the key repeatable_flows of its entry.
        type: list
        elements: str
        default: []
      background_runs_lease_seconds:
        description: Seconds with a writable database but no heartbeat after which a run of this node is lost.
        type: int
        default: 14
      background_runs_fallback_seconds:
        description: The same for any run, such as one of a frozen host or from a restored backup. At least four leases.
        type: int
        default: "{{ [360, 4 * background_runs_lease_seconds | int] | max }}"
      background_runs_tenants:
        description: The tenants on this node, as the filter resolve_tenants returns them. Each gets a daemon of its own.
        type: list
        elements: dict
        default: []
      background_runs_listen_addresses:
        description: Addresses of /status and /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      background_runs_http_port: &port
        description: Port of /status and /metrics.
        type: int
        default: 7953
      background_runs_agent_port:
        description: Port of the health agents.
        type: int
        default: 7950
      background_runs_ports:
        description: Ports probed on an unresponsive node. Any response, including a refused connection, shows that the host is alive.
        type: list
        elements: int
        default: [7868, 7950, 22]
      background_runs_external_database:
        description: The parts of the connection that an external PostgreSQL replaces. Empty for the kit's own.
        type: dict
        default: {}
      background_runs_database_host:
        description: Address of LangFlow's database, normally the local backend proxy.
        type: str
        default: 127.0.0.1
      background_runs_database_port:
        description: Port of LangFlow's database.
        type: int
        default: 5432
      background_runs_database_name:
        description: Name of LangFlow's database.
        type: str
        default: langflow
      background_runs_database_user:
        description: User who owns LangFlow's tables.
        type: str
        default: langflow
      background_runs_database_sslmode:
        description: How TLS to the database is checked, as libpq's sslmode.
        type: str
        default: verify-full
      background_runs_ca_file:
        description: The site's CA.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      background_runs_limits:
        description: Time limits in seconds. The daemon's config.py describes each one.
        type: dict
        default:
          tick: 0.2
          poll: 0.7
          timeout: 1.0
          fresh: 2.5
          silent_for: 8.0
          stagger: 2.0
          stall: 2.0
      background_runs_invocation:
        description: The systemd link that holds the invocation ID of the running LangFlow.
        type: path
        default: /run/systemd/units/invocation:langflow.service
      background_runs_python:
        description: Interpreter with LangFlow's database driver.
        type: path
        default: /opt/langflow/current/venv/bin/python
      background_runs_journal_bytes:
        description: Size at which the event journal is rotated. One old file is kept.
        type: int
        default: 1048576
      background_runs_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true

  await:
    short_description: Wait until the runs of a permanently stopped LangFlow are failed or requeued
    options:
      background_runs_http_port: *port

  remove:
    short_description: Stop a tenant's daemon, and delete its user, files and secrets
    description:
      - Stop the tenant's LangFlow on this node first. The daemon then gets up to a minute to settle its runs.
    options:
      background_runs_instance:
        description: Name of the tenant.
        type: str
        required: true
