---
argument_specs:
  main:
    short_description: Revoke a dead leader's lease so that Patroni fails over sooner
    description:
      - Only Patroni chooses the primary. The daemon revokes a lease that a dead host cannot renew.
    options:
      fast_failover_node_name:
        description: This node's name, one of the members.
        type: str
        required: true
      fast_failover_address:
        description: This node's cluster address, at which its etcd member and its health agent answer.
        type: str
        required: true
      fast_failover_members:
        description: Every node that runs a health agent. The majority is counted over these.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node., type: str, required: true}
          address: {description: Cluster address of the node., type: str, required: true}
      fast_failover_hosts:
        description: The nodes that can be Patroni's leader, with all their addresses.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node in Patroni., type: str, required: true}
          addresses: {description: IPv4 and IPv6 addresses., type: list, elements: str, required: true}
      fast_failover_enabled:
        description: Whether to run the daemon. If false, its units are stopped and removed.
        type: bool
        default: true
      fast_failover_fence:
        description: Whether to stop the database immediately on a leader that is isolated from the majority.
        type: bool
        default: true
      fast_failover_has_database:
        description: Whether this node runs PostgreSQL. Other nodes have nothing to fence.
        type: bool
        default: true
      fast_failover_listen_addresses:
        description: Addresses of /status and /metrics.
        type: list
        elements: str
        default: [127.0.0.1]
      fast_failover_http_port:
        description: Port of /status and /metrics.
        type: int
        default: 7952
      fast_failover_agent_port:
        description: Port of the health agents.
        type: int
        default: 7950
      fast_failover_etcd_port:
        description: Client port of the local etcd member.
        type: int
        default: 2379
      fast_failover_ports:
        description: Ports probed on an unresponsive leader's host. Any response, including a refused connection, shows that the host is alive.
        type: list
        elements: int
        default: [7950, 5432, 8008, 2379, 2380, 22]
      fast_failover_scope:
        description: Name of the Patroni cluster.
        type: str
        default: langflow
      fast_failover_namespace:
        description: Prefix of Patroni's keys in etcd, with slashes at both ends.
        type: str
        default: /service/
      fast_failover_limits:
        description: Time limits in seconds. The daemon's config.py describes each one. `not_renewed_for` must exceed Patroni's loop_wait by at least 1.
        type: dict
        default:
          tick: 0.1
          poll: 0.4
          timeout: 0.5
          fresh: 1.5
          silent_for: 2.0
          not_renewed_for: 3.0
          rest: 60.0
          stall: 1.0
          fence_after: 0.3
      fast_failover_tls_ca_file:
        description: The site's CA.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      fast_failover_tls_certificate_file:
        description: Client certificate for etcd.
        type: path
        default: /etc/langflow-ha/tls/node.crt
      fast_failover_tls_key_file:
        description: Key of that certificate.
        type: path
        default: /etc/langflow-ha/tls/node.key
      fast_failover_tls_group:
        description: Group that may read the key.
        type: str
        default: langflow-ha-tls
      fast_failover_journal_bytes:
        description: Size at which the event journal is rotated. One old file is kept.
        type: int
        default: 1048576
