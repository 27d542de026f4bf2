---
backend_proxy_node_name: "{{ inventory_hostname }}"
# Own address, for the metrics. The services themselves are offered on 127.0.0.1 only.
backend_proxy_address: ""
backend_proxy_no_log: true

# A service with no members is not offered. Members: [{name: n1, address: 198.18.10.11}, ...]
backend_proxy_postgresql_members: []
backend_proxy_valkey_members: []
backend_proxy_minio_members: []

backend_proxy_postgresql_port: 5432
# The same primary for health checks, which must not wait for one.
backend_proxy_postgresql_probe_port: 5431
# How long after the loss of the primary new connections wait for the next one; 0 = they fail at once.
backend_proxy_database_wait_seconds: 15
backend_proxy_patroni_port: 8008
backend_proxy_valkey_port: 6379
backend_proxy_valkey_password: ""
# Take only a master that has a replica in touch, i.e. one that takes writes (README). Follows the
# number of members as min-replicas-to-write does.
backend_proxy_valkey_require_replica: "{{ (backend_proxy_valkey_members | length) > 2 }}"
backend_proxy_minio_port: 9000
# Not 9000: MinIO listens on every loopback address at its own port, whatever --address says.
backend_proxy_minio_listen_port: 9010
# MinIO and Patroni's REST API show certificates of this CA.
backend_proxy_ca_file: /etc/langflow-ha/tls/ca.crt

# Milliseconds between checks; the second while a state changes. Two failures take a server out; those behind TLS, primary and store, have
# twice the time, and three.
backend_proxy_check_interval_ms: 500
backend_proxy_check_fast_interval_ms: 250
backend_proxy_check_timeout_ms: 1000
# Longest silence on a pooled connection. Long: a dead peer is noticed by the checks, not by this.
backend_proxy_idle_timeout: 24h
backend_proxy_maxconn: 4000
backend_proxy_stats_port: 8405
