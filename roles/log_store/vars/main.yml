---
__log_store_host: "{{ log_store_address | url_host }}"
__log_store_program: /usr/local/bin/victoria-logs
__log_store_repair: /usr/local/sbin/langflow-ha-log-store-repair
__log_store_flags:
  - -httpListenAddr=127.0.0.1:{{ log_store_inner_port }}
  # Keep connections open: a shipper treats a closed connection as a failed delivery and resends the batch.
  - -http.connTimeout=0
  - -httpAuth.username={{ log_store_user }}
  - -httpAuth.password=file:///etc/langflow-ha/log-store.password
  - -storageDataPath=/var/lib/langflow-ha-logs
  - -retentionPeriod={{ log_store_retention_time }}
  - -retention.maxDiskSpaceUsageBytes={{ log_store_retention_size }}
  - -memory.allowedBytes={{ log_store_cache_size }}
  - -loggerLevel=WARN
  - -loggerFormat=json
