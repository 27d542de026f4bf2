---
argument_specs:
  main:
    short_description: Mask secrets in the journal and send it to the log stores
    options:
      log_shipper_node_name:
        description: Name of this node, added as a field to every log line.
        type: str
        required: true
      log_shipper_enabled:
        description: Whether this node ships its journal.
        type: bool
        default: false
      log_shipper_listen_addresses:
        description: Listen addresses for /status and /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      log_shipper_http_port:
        description: Port of /status and /metrics.
        type: int
        default: 7956
      log_shipper_stores:
        description: Log stores. Each receives all logs.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the store in metrics., type: str, required: true}
          url: {description: "https://ADDRESS:PORT of the log store's authenticating proxy.", type: str, required: true}
      log_shipper_mask_mail:
        description: Whether email addresses are masked. Keys, tokens and passwords are always masked.
        type: bool
        default: false
      log_shipper_limits:
        description: Size and time limits for batches and deliveries. The daemon's config.py explains each.
        type: dict
        default:
          batch_lines: 1000
          batch_bytes: 1000000
          gather: 10.0
          settle: 30.0
          timeout: 10.0
          longest_pause: 30.0
          message_bytes: 32768
          first_hours: 24.0
      log_shipper_journal_size:
        description: Maximum disk space for the node's journal. It limits how long a log store can be down without losing logs.
        type: str
        default: 1G
      log_shipper_cpu_quota:
        description: CPU limit of the daemon, as a share of one core. It is reached only while catching up.
        type: str
        default: 20%
      log_shipper_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      log_shipper_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
