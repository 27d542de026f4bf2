---
argument_specs:
  main:
    short_description: OpenTelemetry Collector that receives, forwards and stores traces
    options:
      trace_collector_node_name:
        description: This node's name.
        type: str
        required: true
      trace_collector_address:
        description: Address at which a node that stores spans receives them from other nodes.
        type: str
        required: true
      trace_collector_binary:
        description: Collector binary on the controller, built by `langflow-ha bundle build --only traces`.
        type: path
        required: true
      trace_collector_binary_sha256:
        description: SHA-256 of the collector binary.
        type: str
        required: true
      trace_collector_enabled:
        description: Whether this node has a collector.
        type: bool
        default: false
      trace_collector_local_enabled:
        description: Whether the collector receives spans from this node's processes, by OTLP over HTTP on 127.0.0.1.
        type: bool
        default: true
      trace_collector_local_port:
        description: Port for spans from local processes.
        type: int
        default: 4318
      trace_collector_store_enabled:
        description: Whether the collector receives and stores spans from other nodes, which must present a certificate from the site's CA.
        type: bool
        default: false
      trace_collector_store_port:
        description: Port for spans from other nodes.
        type: int
        default: 4318
      trace_collector_stores:
        description: Collectors that store spans. Each receives all spans of this node.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the store in metrics., type: str, required: true}
          url: {description: "https://ADDRESS:PORT of its collector.", type: str, required: true}
      trace_collector_forward_url:
        description: Full URL of an additional destination for this node's spans (OTLP over HTTP). Empty for none.
        type: str
        default: ""
      trace_collector_forward_headers:
        description: Headers for that URL, as name and value.
        type: dict
        default: {}
        no_log: true
      trace_collector_retention_days:
        description: How many days spans are kept.
        type: int
        default: 14
      trace_collector_retention_files:
        description: How many files of 32 MB are kept. The oldest is deleted first.
        type: int
        default: 32
      trace_collector_queue_requests:
        description: Maximum number of requests in the disk queue of each store.
        type: int
        default: 2000
      trace_collector_queue_megabytes:
        description: Maximum size of the disk queue of each store.
        type: int
        default: 256
      trace_collector_memory_megabytes:
        description: Memory use above which the collector temporarily refuses spans.
        type: int
        default: 96
      trace_collector_memory_max:
        description: Memory limit of the unit.
        type: str
        default: 192M
      trace_collector_cpu_quota:
        description: CPU limit of the unit, as a percentage of one core.
        type: str
        default: 25%
      trace_collector_listen_addresses:
        description: Addresses of /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      trace_collector_http_port:
        description: Port of /metrics.
        type: int
        default: 7957
      trace_collector_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      trace_collector_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
      trace_collector_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
