---
# Required, with no default: etcd_members, etcd_node_name, etcd_address.

etcd_packages: [etcd-server, etcd-client]

# Not the package's "default" directory, so that an etcd started with the package's settings can never be mistaken for a member of this cluster.
etcd_data_dir: /var/lib/etcd/langflow-ha
etcd_cluster_token: langflow-ha

etcd_client_port: 2379
etcd_peer_port: 2380
# Serves /health and /metrics, but no keys. With https, clients need a certificate from the site's CA.
etcd_metrics_urls: ["http://127.0.0.1:2381"]

etcd_tls_ca_file: /etc/langflow-ha/tls/ca.crt
etcd_tls_certificate_file: /etc/langflow-ha/tls/node.crt
etcd_tls_key_file: /etc/langflow-ha/tls/node.key
etcd_tls_group: langflow-ha-tls

# etcd's defaults. A new etcd leader resets every lease to its full TTL, so an election lengthens the failover if the lost primary's host was also the
# etcd leader. For slow disks or links between sites, raise both and keep the ratio at 1:10.
etcd_heartbeat_interval_ms: 100
etcd_election_timeout_ms: 1000

# Patroni stores only a few kilobytes. The quota limits a runaway client.
etcd_quota_backend_bytes: 536870912
etcd_auto_compaction_mode: periodic
etcd_auto_compaction_retention: 1h
etcd_snapshot_count: 10000
etcd_log_level: info

etcd_memory_max: 512M
etcd_cpu_weight: 500
etcd_io_weight: 500

etcd_wait_seconds: 120
# For tasks_from forget: names of the members to remove.
etcd_former_members: []
