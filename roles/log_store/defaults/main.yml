---
# Required when the role is enabled, so they have no defaults: log_store_address, log_store_password, log_store_binary,
# log_store_binary_sha256.

log_store_enabled: false
log_store_port: 9428
# On 127.0.0.1.
log_store_inner_port: 9429
log_store_user: operator

# The oldest day's logs are deleted when either limit is reached: age or total size.
log_store_retention_time: 30d
log_store_retention_size: 5GB

# Memory limits for the caches and for the whole unit.
log_store_cache_size: 64MB
log_store_memory_max: 512M

log_store_tls_directory: /etc/langflow-ha/tls
log_store_tls_group: langflow-ha-tls
log_store_no_log: true
