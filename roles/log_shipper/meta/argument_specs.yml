---
argument_specs:
  main:
    short_description: Masks the journal and delivers it to the log stores
    options:
      log_shipper_node_name:
        description: This node's name, a field of every line.
        type: str
        required: true
      log_shipper_enabled:
        description: Whether this node delivers its journal.
        type: bool
        default: false
      log_shipper_listen_addresses:
        description: Addresses of /status and /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      log_shipper_http_port:
        description: Port of /status and /metrics.
        type: int
        default: 7956
      log_shipper_stores:
        description: Stores, each of which gets everything.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the store in metrics., type: str, required: true}
          url: {description: "https://ADDRESS:PORT of its gate.", type: str, required: true}
      log_shipper_mask_mail:
        description: Whether mail addresses are masked, as keys, tokens and passwords always are.
        type: bool
        default: false
      log_shipper_limits:
        description: What a batch and a delivery may take; each is explained in the daemon's config.py.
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
        description: Most disk that the node's journal may take. As far as it reaches back, a store may be away without loss.
        type: str
        default: 1G
      log_shipper_cpu_quota:
        description: Most of one core that the daemon may take, which it does only when it catches up.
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
      log_shipper_code:
        description: Archive on the node with the daemon's code.
        type: path
        default: /opt/langflow-ha/lib/langflow-ha.pyz
