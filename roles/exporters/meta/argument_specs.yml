---
argument_specs:
  main:
    short_description: PostgreSQL, Valkey and blackbox exporters
    options:
      exporters_address:
        description: Address on which the exporters listen.
        type: str
        required: true
      exporters_postgresql_enabled:
        description: Whether to export metrics of a PostgreSQL on this node.
        type: bool
        default: false
      exporters_postgresql_port:
        description: Port of the PostgreSQL exporter.
        type: int
        default: 9187
      exporters_postgresql_socket:
        description: Directory of PostgreSQL's socket.
        type: path
        default: /var/run/postgresql
      exporters_valkey_enabled:
        description: Whether to export metrics of a Valkey on this node.
        type: bool
        default: false
      exporters_valkey_port:
        description: Port of the Valkey exporter.
        type: int
        default: 9121
      exporters_valkey_server:
        description: HOST:PORT of the Valkey server on this node.
        type: str
        default: ""
      exporters_valkey_password:
        description: Password of Valkey.
        type: str
        default: ""
        no_log: true
      exporters_probe_enabled:
        description: Whether to run the blackbox exporter for this node's Prometheus.
        type: bool
        default: false
      exporters_probe_port:
        description: Port of the blackbox exporter on 127.0.0.1.
        type: int
        default: 9115
      exporters_probe_server_name:
        description: Name that the balancer's certificate must match. Empty means the host in the probed URL.
        type: str
        default: ""
      exporters_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      exporters_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
      exporters_memory_max:
        description: Memory limit of each exporter.
        type: str
        default: 96M
      exporters_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
