---
# Every member: [{name: n1, address: 198.18.10.11}, ...]; names are inventory host names.
valkey_members: []
valkey_node_name: "{{ inventory_hostname | member_name }}"
valkey_address: ""
valkey_password: ""
# The previous password during a rotation. Both passwords are accepted.
valkey_former_password: ""
# Password of the user langflow, which has no administrative commands. Empty: no such user.
valkey_client_password: ""
valkey_client_former_password: ""
valkey_no_log: true

valkey_flavour: valkey
# For the node's own tools. Other nodes use the TLS ports.
valkey_port: 6379
valkey_sentinel_port: 26379
valkey_tls_port: 6380
valkey_sentinel_tls_port: 26380
# Has ca.crt, node.crt and node.key.
valkey_tls_directory: /etc/langflow-ha/tls
# The name Sentinel (and its clients) know the master by.
valkey_master_name: langflow

# How long the master may be unresponsive before a Sentinel marks it down. Below 1 s, a busy node looks dead.
valkey_sentinel_down_after_ms: 1000
# If two Sentinels start a failover at once, the vote can split. The retry comes after twice this time, so keep it short. It must still cover the
# promotion, which takes well under 1 s.
valkey_sentinel_failover_timeout_ms: 3000

# The master accepts writes only while it and its up-to-date replicas form a majority, so an isolated master stops accepting them (README). With one
# or two members, no replica is required.
valkey_min_replicas_to_write: "{{ (valkey_members | length) // 2 if (valkey_members | length) > 2 else 0 }}"
# Seconds since a replica's last acknowledgement (sent every second) before it no longer counts.
valkey_min_replicas_max_lag: 3

valkey_maxmemory: 256mb
# Job queues are not a cache: refuse a write rather than evict a queued run.
valkey_maxmemory_policy: noeviction
# systemd's memory limit for the server: maxmemory plus copy-on-write during an AOF rewrite.
valkey_memory_max: 1G
# Pause before systemd starts a server that died.
valkey_restart_delay: 100ms
