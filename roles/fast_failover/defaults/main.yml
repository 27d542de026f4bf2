---
# Required, with no default: fast_failover_node_name, fast_failover_address, fast_failover_members,
# fast_failover_hosts.

fast_failover_enabled: true
# Stop the database of an isolated leader before the other nodes elect a new one.
fast_failover_fence: true
fast_failover_has_database: true

fast_failover_listen_addresses: [127.0.0.1]
fast_failover_http_port: 7952
fast_failover_agent_port: 7950
fast_failover_etcd_port: 2379
# Ports probed on an unresponsive leader's host: the health agent, PostgreSQL, Patroni, etcd, SSH.
fast_failover_ports: [7950, 5432, 8008, 2379, 2380, 22]

fast_failover_scope: langflow
fast_failover_namespace: /service/

# Seconds. not_renewed_for must exceed Patroni's loop_wait by at least 1.
fast_failover_limits:
  tick: 0.1
  poll: 0.4
  timeout: 0.5
  fresh: 1.5
  silent_for: 2.0
  not_renewed_for: 3.0
  rest: 60.0
  stall: 1.0
  fence_after: 0.3

fast_failover_tls_ca_file: /etc/langflow-ha/tls/ca.crt
fast_failover_tls_certificate_file: /etc/langflow-ha/tls/node.crt
fast_failover_tls_key_file: /etc/langflow-ha/tls/node.key
fast_failover_tls_group: langflow-ha-tls
fast_failover_journal_bytes: 1048576
