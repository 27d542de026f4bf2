---
# Required when enabled, with no default: trace_collector_node_name, trace_collector_address,
# trace_collector_binary, trace_collector_binary_sha256.

trace_collector_enabled: false

# --- Receivers ---------------------------------------------------------------
# Spans of this node's own processes, on 127.0.0.1.
trace_collector_local_enabled: true
trace_collector_local_port: 4318
# Spans from other nodes' collectors, which this node stores.
trace_collector_store_enabled: false
trace_collector_store_port: 4318

# --- Exporters ---------------------------------------------------------------
# Each store receives all spans: [{name: n1, url: https://198.18.10.11:4318}]
trace_collector_stores: []
# Full URL of an external tracing system, such as https://otel.example.org/v1/traces. Empty for none.
trace_collector_forward_url: ""
# HTTP headers for that URL as {name: value}, such as an API key.
trace_collector_forward_headers: {}

# --- Limits ------------------------------------------------------------------
# Spans are stored in files of 32 MB. The oldest file is deleted at this age, or when there are more files than this.
trace_collector_retention_days: 14
trace_collector_retention_files: 32
# Disk queue for each unreachable store. When it is full, new spans are dropped.
trace_collector_queue_requests: 2000
trace_collector_queue_megabytes: 256
trace_collector_memory_megabytes: 96
trace_collector_memory_max: 192M
# Percentage of one CPU core.
trace_collector_cpu_quota: 25%

trace_collector_listen_addresses: [127.0.0.1]
trace_collector_http_port: 7957
trace_collector_tls_directory: /etc/langflow-ha/tls
trace_collector_tls_group: langflow-ha-tls
trace_collector_no_log: true
