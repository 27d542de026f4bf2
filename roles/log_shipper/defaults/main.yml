---
# Required when the role is enabled, so it has no default: log_shipper_node_name.

log_shipper_enabled: false
log_shipper_listen_addresses: [127.0.0.1]
log_shipper_http_port: 7956
# Every log store receives all logs: [{name: n1, url: https://198.18.10.11:9428}]
log_shipper_stores: []
# Also mask email addresses. Keys, tokens and passwords are always masked.
log_shipper_mask_mail: false

# Size and time limits for batches and deliveries. The daemon's config.py explains each.
log_shipper_limits:
  batch_lines: 1000
  batch_bytes: 1000000
  gather: 10.0
  settle: 30.0
  timeout: 10.0
  longest_pause: 30.0
  message_bytes: 32768
  first_hours: 24.0

# The journal is the queue, so its size limits how long a log store can be down without losing logs.
log_shipper_journal_size: 1G
# Share of one core. It limits catching up; an idle shipper uses less than 1%.
log_shipper_cpu_quota: 20%
log_shipper_tls_directory: /etc/langflow-ha/tls
log_shipper_tls_group: langflow-ha-tls
