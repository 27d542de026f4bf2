---
# Required where it is enabled, so without a default here: log_shipper_node_name.

log_shipper_enabled: false
log_shipper_listen_addresses: [127.0.0.1]
log_shipper_http_port: 7956
# Each gets everything: [{name: n1, url: https://198.18.10.11:9428}]
log_shipper_stores: []
# Keys, tokens and passwords are always masked; with this, mail addresses too.
log_shipper_mask_mail: false

# What a batch and a delivery may take; each is explained in the daemon's config.py.
log_shipper_limits:
  batch_lines: 1000
  batch_bytes: 1000000
  gather: 10.0
  settle: 30.0
  timeout: 10.0
  longest_pause: 30.0
  message_bytes: 32768
  first_hours: 24.0

# The journal is the queue: how much of it a node keeps, and so how long a store may be away.
log_shipper_journal_size: 1G
# Of one core. At rest it takes a fraction of a percent; this bounds catching up.
log_shipper_cpu_quota: 20%
log_shipper_tls_directory: /etc/langflow-ha/tls
log_shipper_tls_group: langflow-ha-tls
log_shipper_code: /opt/langflow-ha/lib/langflow-ha.pyz
