---
argument_specs:
  main:
    short_description: Export Prometheus metrics about flow runs
    options:
      langflow_exporter_database_password:
        description: Password of langflow_exporter_database_user.
        type: str
        required: true
        no_log: true
      langflow_exporter_enabled:
        description: Whether this node runs the flow exporter. Two per cluster are enough.
        type: bool
        default: false
      langflow_exporter_listen_addresses:
        description: Listen addresses for /status and /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      langflow_exporter_http_port:
        description: Port of /status and /metrics.
        type: int
        default: 7955
      langflow_exporter_external_database:
        description: The parts of the connection that an external PostgreSQL replaces. Empty for the kit's own.
        type: dict
        default: {}
      langflow_exporter_database_host:
        description: Address of LangFlow's database; by default the local backend proxy.
        type: str
        default: 127.0.0.1
      langflow_exporter_database_port:
        description: Port of LangFlow's database.
        type: int
        default: 5432
      langflow_exporter_database_name:
        description: Name of LangFlow's database.
        type: str
        default: langflow
      langflow_exporter_database_user:
        description: Database user with read access to LangFlow's tables.
        type: str
        default: langflow
      langflow_exporter_database_sslmode:
        description: TLS verification of the database connection, as libpq's sslmode.
        type: str
        default: verify-full
      langflow_exporter_ca_file:
        description: The site's CA.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      langflow_exporter_limits:
        description: Limits on the duration, share of time and row count of database queries. The daemon's config.py explains each.
        type: dict
        default:
          interval: 15.0
          share: 0.01
          timeout: 2.0
          overlap: 60.0
          window: 300.0
          runs: 5000
          flows: 100
      langflow_exporter_python:
        description: Interpreter with LangFlow's database driver.
        type: path
        default: /opt/langflow/current/venv/bin/python
      langflow_exporter_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
