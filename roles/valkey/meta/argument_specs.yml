---
argument_specs:
  main:
    short_description: One Valkey master, replicas on the other members, a Sentinel on each
    options: &options
      valkey_members:
        type: list
        elements: dict
        default: []
        description: Every member, this node included. Names are inventory host names.
        options:
          name: {type: str, required: true, description: Inventory host name.}
          address: {type: str, required: true, description: IP address the other members reach it at.}
      valkey_node_name:
        type: str
        default: "{{ inventory_hostname | member_name }}"
        description: This node's name in valkey_members.
      valkey_address:
        type: str
        default: ""
        description: This node's address. The server and Sentinel listen only here, because the backend proxy uses the loopback address.
      valkey_password:
        type: str
        default: ""
        description: Password of the server, of replication and of Sentinel. Letters, digits and ._~- only.
      valkey_former_password:
        type: str
        default: ""
        description: The previous password during a rotation. The server and Sentinel accept both passwords until C(tasks_from=retire).
      valkey_client_password:
        type: str
        default: ""
        description: Password of the user langflow, which has no administrative commands. Empty creates no such user.
      valkey_client_former_password:
        type: str
        default: ""
        description: That user's previous password during a rotation, accepted until C(tasks_from=retire).
      valkey_no_log:
        type: bool
        default: true
        description: Hide tasks that carry the password.
      valkey_flavour:
        type: str
        default: valkey
        description: The server that the node's operating system ships, valkey or redis. Empty on an unsupported system.
      valkey_port:
        type: int
        default: 6379
        description: Port of the server for the node's own tools, without TLS.
      valkey_sentinel_port:
        type: int
        default: 26379
        description: Port of Sentinel for the node's own tools, without TLS.
      valkey_tls_port:
        type: int
        default: 6380
        description: Port of the server for other nodes.
      valkey_sentinel_tls_port:
        type: int
        default: 26380
        description: Port of Sentinel for other nodes.
      valkey_tls_directory:
        type: str
        default: /etc/langflow-ha/tls
        description: Directory with ca.crt, node.crt and node.key.
      valkey_master_name:
        type: str
        default: langflow
        description: Name that Sentinel knows the master by.
      valkey_sentinel_down_after_ms:
        type: int
        default: 1000
        description: Milliseconds without a response before a Sentinel marks the master down.
      valkey_sentinel_failover_timeout_ms:
        type: int
        default: 3000
        description: Milliseconds; a failed failover is tried again after twice this time.
      valkey_min_replicas_to_write:
        type: int
        default: "{{ (valkey_members | length) // 2 if (valkey_members | length) > 2 else 0 }}"
        description: Number of connected replicas that the master needs to accept writes.
      valkey_min_replicas_max_lag:
        type: int
        default: 3
        description: Seconds since a replica's last acknowledgement before it no longer counts.
      valkey_maxmemory:
        type: str
        default: 256mb
        description: Maximum memory for data, with a unit (mb, gb).
      valkey_maxmemory_policy:
        type: str
        default: noeviction
        choices: [noeviction, allkeys-lru, allkeys-lfu, allkeys-random, volatile-lru, volatile-lfu, volatile-random, volatile-ttl]
        description: What to do when the memory is full.
      valkey_memory_max:
        type: str
        default: 1G
        description: systemd MemoryMax of the server.
      valkey_restart_delay:
        type: str
        default: 100ms
        description: Pause before systemd starts a server that died.
  reload:
    short_description: Serve the node's renewed certificate
    options: {}
  restart:
    short_description: Restart this member, after a switchover if it is the master
    options: *options
  hand_over:
    short_description: Switch the master role to another member if this member has it
    options: *options
  locate:
    short_description: Group the member by whether it is the master, in valkey_master_true or valkey_master_false
    options: *options
  retire:
    short_description: Revoke the previous password once no client uses it
    options: *options
  forget:
    short_description: Remove departed members from Sentinel
    options: *options
  remove_client:
    short_description: Delete the restricted user once no client uses it
    options: *options
