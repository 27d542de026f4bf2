---
argument_specs:
  main:
    short_description: Export host metrics for Prometheus
    options:
      node_exporter_address:
        description: Address that the exporter listens on.
        type: str
        required: true
      node_exporter_port:
        description: Port that the exporter listens on.
        type: int
        default: 9100
      node_exporter_textfile_directory:
        description: Directory where other programs write metric files for the textfile collector.
        type: path
        default: /var/lib/prometheus/node-exporter
      node_exporter_tls_enabled:
        description: Whether the exporter serves TLS with the node's certificate and requires a client certificate from the same CA.
        type: bool
        default: true
      node_exporter_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      node_exporter_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
  restart:
    short_description: Restart the exporter
  duration:
    short_description: Write the playbook's duration as a metric
    options:
      node_exporter_run_began:
        description: Start time of the playbook run, in Unix seconds.
        type: float
        required: true
