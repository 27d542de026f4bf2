---
backend_proxy_node_name: "{{ inventory_hostname | member_name }}"
# This node's address, for the metrics and the balancers. The proxied services listen only on 127.0.0.1.
backend_proxy_address: ""
backend_proxy_no_log: true
backend_proxy_platform_version: "3.0"

# A service without members is not proxied. Members: [{name: n1, address: 198.18.10.11}, ...]
backend_proxy_postgresql_members: []
backend_proxy_valkey_members: []
backend_proxy_minio_members: []

backend_proxy_postgresql_port: 5432
# A second port to the primary for health checks, which must not wait during a failover.
backend_proxy_postgresql_probe_port: 5431
# Port of PgBouncer, on the members and on loopback; 0 = none.
backend_proxy_pooler_port: 0
# How long new connections wait for a new primary after the old one is lost; 0 = fail immediately.
backend_proxy_database_wait_seconds: 15
backend_proxy_patroni_port: 8008
backend_proxy_valkey_port: 6379
backend_proxy_valkey_tls_port: 6380
backend_proxy_valkey_password: ""
# Route only to a master with a connected replica, that is, one that accepts writes (see README). Depends on the
# number of members in the same way as min-replicas-to-write.
backend_proxy_valkey_require_replica: "{{ (backend_proxy_valkey_members | length) > 2 }}"
backend_proxy_minio_port: 9000
# Not 9000: MinIO listens on every loopback address at its own port, whatever --address says.
backend_proxy_minio_listen_port: 9010
# The CA that signs the certificates of Valkey, MinIO and Patroni's REST API.
backend_proxy_ca_file: /etc/langflow-ha/tls/ca.crt
# Has node.crt and node.key.
backend_proxy_tls_directory: /etc/langflow-ha/tls
# Where the balancers connect with TLS. Each is 8 above the port of a LangFlow on this node.
backend_proxy_inbound_ports: []
# The company's HTTP proxy, with its login, and the port on loopback that leads to it. Empty means none.
backend_proxy_outbound_url: ""
backend_proxy_outbound_port: 3130

# Milliseconds between checks; the fast interval applies during a state change. Two failures mark a server down. The TLS checks (PostgreSQL and MinIO)
# get twice the time and need three failures.
backend_proxy_check_interval_ms: 500
backend_proxy_check_fast_interval_ms: 250
backend_proxy_check_standby_interval_ms: 0
backend_proxy_check_timeout_ms: 1000
# Idle timeout of a pooled connection. It can be long, because the health checks detect a dead peer.
backend_proxy_idle_timeout: 24h
backend_proxy_maxconn: 4000
backend_proxy_inbound_maxconn: 2500
backend_proxy_stats_port: 8405
backend_proxy_database_method: patroni
backend_proxy_external_database: {}
backend_proxy_login_statements: []
