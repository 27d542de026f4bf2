---
argument_specs:
  main:
    short_description: An etcd member with TLS and client certificates
    description:
      - Installs etcd, joins or bootstraps the cluster and waits for quorum.
      - A member that has data is never bootstrapped again; a member that lost its data is replaced.
    options: &options
      etcd_members:
        type: list
        elements: dict
        required: true
        description: All members of the cluster, 1, 3 or 5.
        options:
          name:
            type: str
            required: true
            description: Name of the member.
          address:
            type: str
            required: true
            description: Address of the member that clients and peers connect to.
      etcd_node_name:
        type: str
        required: true
        description: Name of this node in C(etcd_members).
      etcd_address:
        type: str
        required: true
        description: Address of this node; must be in its certificate.
      etcd_packages:
        type: list
        elements: str
        default: [etcd-server, etcd-client]
        description: Packages to install.
      etcd_data_dir:
        type: path
        default: /var/lib/etcd/langflow-ha
        description: Data directory. Changing it starts the member without data.
      etcd_cluster_token:
        type: str
        default: langflow-ha
        description: Token that keeps members of different clusters apart while they bootstrap.
      etcd_client_port:
        type: int
        default: 2379
        description: Port for clients.
      etcd_peer_port:
        type: int
        default: 2380
        description: Port for the other members.
      etcd_metrics_urls:
        type: list
        elements: str
        default: ["http://127.0.0.1:2381"]
        description: URLs that serve /health and /metrics. With https, clients need a certificate from the site's CA.
      etcd_tls_ca_file:
        type: path
        default: /etc/langflow-ha/tls/ca.crt
        description: CA that signs members and clients.
      etcd_tls_certificate_file:
        type: path
        default: /etc/langflow-ha/tls/node.crt
        description: Certificate of this node, for server and client use.
      etcd_tls_key_file:
        type: path
        default: /etc/langflow-ha/tls/node.key
        description: Key of this node, readable for C(etcd_tls_group).
      etcd_tls_group:
        type: str
        default: langflow-ha-tls
        description: Group that may read the key. Must exist.
      etcd_heartbeat_interval_ms:
        type: int
        default: 100
        description: Heartbeat interval in milliseconds.
      etcd_election_timeout_ms:
        type: int
        default: 1000
        description: Election timeout in milliseconds, at least five heartbeats.
      etcd_quota_backend_bytes:
        type: int
        default: 536870912
        description: Size of the database in bytes at which etcd refuses writes.
      etcd_auto_compaction_mode:
        type: str
        choices: [periodic, revision]
        default: periodic
        description: How old revisions are dropped.
      etcd_auto_compaction_retention:
        type: str
        default: 1h
        description: How much history is kept.
      etcd_snapshot_count:
        type: int
        default: 10000
        description: Transactions between two snapshots of the log.
      etcd_log_level:
        type: str
        choices: [debug, info, warn, error]
        default: info
        description: Log level.
      etcd_memory_max:
        type: str
        default: 512M
        description: Memory limit of the unit (systemd syntax).
      etcd_cpu_weight:
        type: int
        default: 500
        description: CPU weight of the unit. Above 100, so that other busy services cannot trigger an election.
      etcd_io_weight:
        type: int
        default: 500
        description: Disk weight of the unit.
      etcd_wait_seconds:
        type: int
        default: 120
        description: How long to wait for quorum or for health before giving up.
      etcd_former_members:
        type: list
        elements: str
        default: []
        description: Names of members that the entry C(forget) removes.

  restart:
    short_description: Restart this member once all others are healthy.
    options: *options

  await:
    short_description: Wait until all members are healthy.
    options: *options

  forget:
    short_description: Remove departing members, whether or not they are running.
    options: *options

  leave:
    short_description: Stop etcd and delete its data on a node that was removed from the cluster.
    options: *options
