---
argument_specs:
  main:
    short_description: Run VictoriaLogs as the site's log store
    options:
      log_store_address:
        description: Listen address for log ingestion and queries.
        type: str
        required: true
      log_store_password:
        description: Password of log_store_user.
        type: str
        required: true
        no_log: true
      log_store_binary:
        description: VictoriaLogs on the controller, made by `langflow-ha bundle build --only logs`.
        type: path
        required: true
      log_store_binary_sha256:
        description: SHA-256 of log_store_binary.
        type: str
        required: true
      log_store_enabled:
        description: Whether this node runs a log store.
        type: bool
        default: false
      log_store_port:
        description: Port of the authenticating proxy.
        type: int
        default: 9428
      log_store_inner_port:
        description: Port of VictoriaLogs on 127.0.0.1.
        type: int
        default: 9429
      log_store_user:
        description: User name for log queries.
        type: str
        default: operator
      log_store_retention_time:
        description: How long logs are kept, at least a day.
        type: str
        default: 30d
      log_store_retention_size:
        description: Maximum disk space for logs; the oldest days are deleted first.
        type: str
        default: 5GB
      log_store_cache_size:
        description: Maximum memory for the caches.
        type: str
        default: 64MB
      log_store_memory_max:
        description: Memory limit of VictoriaLogs.
        type: str
        default: 512M
      log_store_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      log_store_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
      log_store_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
