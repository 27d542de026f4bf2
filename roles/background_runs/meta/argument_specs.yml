---
argument_specs:
  main:
    short_description: Close background runs that were queued in a LangFlow process that has ended
    description:
      - A run is closed through LangFlow's API, and only when the process that accepted it can never start it.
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
      background_runs_secret_key:
        description: The key with which LangFlow signs tokens, either its secret key or an RSA private key (PEM). It signs the tokens that stop a run.
        type: str
        required: true
        no_log: true
      background_runs_tenants:
        description: The tenants on this node, as the filter resolve_tenants returns them. Each gets a daemon of its own.
        type: list
        elements: dict
        default: []
      background_runs_tenant_signing_secret:
        description: Which of its secrets a tenant's LangFlow signs tokens with.
        type: str
        choices: [key, token_key]
        default: key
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
      background_runs_langflow_port:
        description: Port of every LangFlow.
        type: int
        default: 7860
      background_runs_ports:
        description: Ports probed on an unresponsive node. Any response, including a refused connection, shows that the host is alive.
        type: list
        elements: int
        default: [7860, 7950, 22]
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
          call: 3.0
          fresh: 2.5
          silent_for: 8.0
          stagger: 2.0
          retry: 3.0
          stall: 2.0
      background_runs_invocation:
        description: The systemd link that holds the invocation ID of the running LangFlow.
        type: path
        default: /run/systemd/units/invocation:langflow.service
      background_runs_code:
        description: Archive on the node with the daemon's code.
        type: path
        default: /opt/langflow-ha/lib/langflow-ha.pyz
      background_runs_python:
        description: Interpreter with LangFlow's database driver and token library.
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
    short_description: Wait until the runs queued on a permanently stopped LangFlow are closed
    options:
      background_runs_http_port: *port

  remove:
    short_description: Stop a tenant's daemon, and delete its user, files and secrets
    description:
      - Stop the tenant's LangFlow on this node first. The daemon then gets up to a minute to close the runs that were queued there.
    options:
      background_runs_instance:
        description: Name of the tenant.
        type: str
        required: true
