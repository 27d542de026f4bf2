---
argument_specs:
  main:
    short_description: PostgreSQL with Patroni, synchronous replication and pgvector
    description:
      - Bootstraps or joins a Patroni cluster, manages its dynamic configuration, and creates roles and databases.
      - A second run never changes state that the running cluster owns, such as the leader.
    options: &options
      postgresql_members:
        type: list
        elements: dict
        required: true
        description: All members of the database cluster.
        options:
          name:
            type: str
            required: true
            description: Name of the member.
          address:
            type: str
            required: true
            description: Address of the member.
      postgresql_node_name:
        type: str
        required: true
        description: Name of this node in C(postgresql_members).
      postgresql_address:
        type: str
        required: true
        description: Address of this node; must be in its certificate.
      postgresql_etcd_hosts:
        type: list
        elements: str
        required: true
        description: etcd members as host:port, the same list on every node; each node tries its own member first.
      postgresql_superuser_password:
        type: str
        required: true
        no_log: true
        description: Password of the superuser.
      postgresql_replication_password:
        type: str
        required: true
        no_log: true
        description: Password of the replication role.
      postgresql_rewind_password:
        type: str
        required: true
        no_log: true
        description: Password of the role for pg_rewind.
      postgresql_rest_password:
        type: str
        required: true
        no_log: true
        description: Password of the user of the REST API.
      postgresql_user_id:
        type: int
        default: 543
        description: UID of the user postgres on a new site. A joining node uses the members' UID, and an existing user keeps its UID.
      postgresql_packages:
        type: list
        elements: str
        default:
          - postgresql-{{ postgresql_version }}
          - postgresql-{{ postgresql_version }}-pgvector
          - patroni
          - python3-psycopg2
          - python3-etcd
          - python3-pythonjsonlogger
          - acl
        description: Packages to install.
      postgresql_platform_version:
        type: str
        default: "17"
        description: Major version of PostgreSQL that the node's operating system ships.
      postgresql_version:
        type: str
        default: "{{ postgresql_platform_version }}"
        description: Major version of PostgreSQL. Only the operating system's own (17 on Debian 13) is tested and bundled. A site with data cannot change it.
      postgresql_scope:
        type: str
        default: langflow
        description: Name of the Patroni cluster.
      postgresql_namespace:
        type: str
        default: /service/
        description: Prefix of the keys in etcd.
      postgresql_etcd_own_member_alone:
        type: bool
        default: false
        description: >-
          Whether Patroni uses only this node's etcd member, if there is one and it responds when Patroni
          starts. Needs failsafe_mode. See the README.
      postgresql_port:
        type: int
        default: 5432
        description: Port of PostgreSQL.
      postgresql_rest_port:
        type: int
        default: 8008
        description: Port of Patroni's REST API.
      postgresql_data_dir:
        type: path
        default: /var/lib/postgresql/{{ postgresql_version }}/{{ postgresql_scope }}
        description: >-
          Data directory. Copies of the database are created beside it, so its parent directory must be owned by postgres or not exist yet.
      postgresql_initdb:
        type: list
        elements: raw
        default:
          - data-checksums
          - encoding: UTF8
          - locale: C.UTF-8
        description: Options of initdb, used once.
      postgresql_tls_ca_file:
        type: path
        default: /etc/langflow-ha/tls/ca.crt
        description: CA of the members and clients.
      postgresql_tls_certificate_file:
        type: path
        default: /etc/langflow-ha/tls/node.crt
        description: Certificate of this node.
      postgresql_tls_key_file:
        type: path
        default: /etc/langflow-ha/tls/node.key
        description: Key of this node, root:C(postgresql_tls_group) 0640.
      postgresql_tls_group:
        type: str
        default: langflow-ha-tls
        description: Group that may read the key. Must exist.
      postgresql_superuser_name:
        type: str
        default: postgres
        description: Name of the superuser, who can log in only through the Unix socket.
      postgresql_replication_name:
        type: str
        default: replicator
        description: Role for replication.
      postgresql_rewind_name:
        type: str
        default: rewind
        description: Role for pg_rewind.
      postgresql_rest_user:
        type: str
        default: patroni
        description: User for changes through Patroni's REST API.
      postgresql_client_networks:
        type: list
        elements: str
        default: []
        description: Networks (CIDR) from which C(postgresql_roles) may log in over TLS.
      postgresql_extra_hba:
        type: list
        elements: str
        default: []
        description: Lines for pg_hba.conf ahead of the role's own.
      postgresql_pooler_user:
        type: str
        default: ""
        description: System user and role of a connection pooler, which may read the password hashes of applications. Empty for none.
      postgresql_patroni_ttl:
        type: int
        default: 20
        description: TTL of the leader lock in seconds.
      postgresql_patroni_loop_wait:
        type: int
        default: 2
        description: Seconds between Patroni's HA loop runs.
      postgresql_patroni_retry_timeout:
        type: int
        default: 5
        description: Seconds that Patroni retries etcd and PostgreSQL.
      postgresql_patroni_primary_start_timeout:
        type: int
        default: 60
        description: Seconds that a crashed primary may take to start before another is promoted.
      postgresql_maximum_lag_on_failover:
        type: int
        default: 1048576
        description: Maximum lag in bytes with which an asynchronous replica may be promoted.
      postgresql_synchronous_node_count:
        type: int
        default: 1
        description: Number of synchronous standbys.
      postgresql_two_copies:
        type: bool
        default: "{{ postgresql_members | length > 2 }}"
        description: >-
          Acknowledge a commit only when a standby has it too, so writes wait while none streams. With two members, the loss of either one
          then stops all writes.
      postgresql_standbys_stopped:
        type: bool
        default: false
        description: Change roles and databases without waiting for a standby. A restore sets it.
      postgresql_watchdog_mode:
        type: str
        default: automatic
        choices:
          - 'off'
          - automatic
          - required
        description: Use of the watchdog device.
      postgresql_watchdog_device:
        type: path
        default: /dev/watchdog
        description: Watchdog device.
      postgresql_remote_members:
        type: list
        elements: dict
        default: []
        description: The members of another site's cluster, as `{name, address}`. They may replicate and rewind from this one.
      postgresql_begins_as_standby:
        type: bool
        default: false
        description: Whether a new cluster clones the remote members and follows them. It has no effect on an existing cluster.
      postgresql_pre_promote:
        type: str
        default: ""
        description: A command that must succeed before a member is promoted.
      postgresql_tags:
        type: dict
        default: {}
        description: Patroni's tags of this member.
      postgresql_max_connections:
        type: int
        default: 300
        description: Connection limit of one server. Lowering it needs a manual restart; the role prints the commands.
      postgresql_shared_buffers:
        type: str
        default: 256MB
        description: Shared memory for data pages, about a quarter of the smallest member.
      postgresql_effective_cache_size:
        type: str
        default: 768MB
        description: The planner's estimate of the page cache size.
      postgresql_max_wal_size:
        type: str
        default: 2GB
        description: WAL between two checkpoints.
      postgresql_max_slot_wal_keep_size:
        type: str
        default: 4GB
        description: Maximum WAL that is kept for a disconnected standby.
      postgresql_member_slots_ttl:
        type: int
        default: 7200
        description: Seconds for which WAL is kept for an absent standby. One that returns later is re-cloned automatically.
      postgresql_archive_command:
        type: str
        default: ""
        description: Command that archives a WAL segment (%p). Empty means that nothing is archived.
      postgresql_archive_timeout:
        type: int
        default: 60
        description: Seconds after which a WAL segment is archived although it is not full.
      postgresql_writable_paths:
        type: list
        elements: str
        default: []
        description: Directories that the archive command writes to.
      postgresql_extra_parameters:
        type: dict
        default: {}
        description: Parameters that override C(postgresql_parameters).
      postgresql_parameters:
        type: dict
        default:
          max_connections: '{{ postgresql_max_connections }}'
          shared_buffers: '{{ postgresql_shared_buffers }}'
          effective_cache_size: '{{ postgresql_effective_cache_size }}'
          password_encryption: scram-sha-256
          wal_level: replica
          max_wal_senders: 10
          max_replication_slots: 10
          max_wal_size: '{{ postgresql_max_wal_size }}'
          max_slot_wal_keep_size: '{{ postgresql_max_slot_wal_keep_size }}'
          wal_keep_size: 256MB
          wal_compression: lz4
          synchronous_commit: 'on'
          restart_after_crash: 'off'
          recovery_init_sync_method: syncfs
          archive_mode: '{{ ''on'' if postgresql_archive_command else ''off'' }}'
          archive_command: '{{ postgresql_archive_command }}'
          archive_timeout: '{{ postgresql_archive_timeout }}'
          wal_sender_timeout: 10s
          wal_receiver_timeout: 10s
          wal_retrieve_retry_interval: 1s
          tcp_keepalives_idle: 10
          tcp_keepalives_interval: 5
          tcp_keepalives_count: 3
          tcp_user_timeout: 15s
          client_connection_check_interval: 10s
          idle_in_transaction_session_timeout: 30min
          log_line_prefix: '[%p] %q%u@%d %h '
          log_lock_waits: 'on'
          log_min_duration_statement: 5s
          log_parameter_max_length: 0
          log_autovacuum_min_duration: 60s
        description: PostgreSQL parameters of the cluster.
      postgresql_dynamic_config:
        type: dict
        default:
          ttl: '{{ postgresql_patroni_ttl }}'
          loop_wait: '{{ postgresql_patroni_loop_wait }}'
          retry_timeout: '{{ postgresql_patroni_retry_timeout }}'
          primary_start_timeout: '{{ postgresql_patroni_primary_start_timeout }}'
          maximum_lag_on_failover: '{{ postgresql_maximum_lag_on_failover }}'
          synchronous_mode: true
          synchronous_mode_strict: '{{ postgresql_two_copies | bool }}'
          synchronous_node_count: '{{ postgresql_synchronous_node_count }}'
          failsafe_mode: true
          member_slots_ttl: '{{ postgresql_member_slots_ttl }}'
          postgresql:
            use_pg_rewind: true
            use_slots: true
            remove_data_directory_on_rewind_failure: true
            remove_data_directory_on_diverged_timelines: true
            parameters: '{{ postgresql_parameters | combine(postgresql_extra_parameters) }}'
        description: Patroni's dynamic configuration; only these keys are compared and changed.
      postgresql_roles:
        type: list
        elements: dict
        default: []
        options:
          name:
            type: str
            required: true
            description: Name.
          password:
            type: str
            required: true
            no_log: true
            description: Password. With "" the role cannot log in; it owns databases, and other roles act as it.
          acts_as:
            type: str
            description: Another role of this list that every session switches to, so that the other role owns all created objects.
          databases:
            type: list
            elements: str
            description: Databases that it may log in to; all when left out.
          configuration:
            type: dict
            description: Settings of its sessions.
          connection_limit:
            type: int
            description: Most connections of the role; no limit when left out.
        description: Roles that applications log in with.
      postgresql_databases:
        type: list
        elements: dict
        default: []
        options:
          name:
            type: str
            required: true
            description: Name.
          owner:
            type: str
            required: true
            description: Role that owns it.
          extensions:
            type: list
            elements: str
            description: Extensions to create in it.
          private:
            type: bool
            description: Whether only its owner may connect.
        description: Databases and the extensions in them.
      postgresql_application_configuration:
        type: dict
        default:
          statement_timeout: 10min
          lock_timeout: 60s
        description: Time-outs for the roles of applications, for use in C(postgresql_roles).
      postgresql_memory_max:
        type: str
        default: infinity
        description: Memory limit of the unit, PostgreSQL included.
      postgresql_cpu_weight:
        type: int
        default: 300
        description: CPU weight of the unit.
      postgresql_io_weight:
        type: int
        default: 300
        description: Disk weight of the unit.
      postgresql_wait_seconds: &wait_seconds
        type: int
        default: 300
        description: Seconds to wait for the cluster before failing, excluding the time in which a new member clones the database.
      postgresql_successor:
        type: str
        default: ""
        description: Switchover candidate. Empty selects the synchronous standby.
      postgresql_before_hand_over:
        type: str
        default: ""
        description: Task file that runs before a switchover if Patroni lacks the correction open_transactions, to queue requests. Empty means none.
      postgresql_after_hand_over:
        type: str
        default: ""
        description: Task file that runs after such a switchover, even a failed one. Empty means none.
      postgresql_behind_bytes:
        type: int
        default: 16777216
        description: Maximum replication lag in bytes for the entry point C(await). The default is one WAL segment, 16 MiB.

      postgresql_no_log:
        type: bool
        default: true
        description: Hide tasks that handle passwords.

  restart:
    short_description: Restart this member; a primary switches over first.
    options: *options

  await:
    short_description: Wait until this member is the leader or streaming, and no member lags.
    options: *options

  wait:
    short_description: Wait until this member is the leader or streaming, and the cluster has a synchronous standby.
    options:
      postgresql_wait_seconds: *wait_seconds

  hand_over:
    short_description: Switch over to another member if this one is the leader.
    options: *options

  locate:
    short_description: Add the member to the group postgresql_leader_true or postgresql_leader_false.
    options: *options

  reload:
    short_description: Reload Patroni's configuration and certificates.
    options: *options

  retire:
    short_description: Disable logins that act as a role but are no longer in postgresql_roles.
    options: *options

  spare:
    short_description: Create an empty spare database beside the live one, on the primary.
    options:
      postgresql_spare_database:
        type: dict
        required: true
        description: The database to create. An existing one is recreated if it has the same comment; otherwise the role fails.
        options:
          name:
            type: str
            required: true
            description: Name of the database.
          owner:
            type: str
            required: true
            description: Role that owns it.
          comment:
            type: str
            required: true
            description: Comment that marks the database as not yet in use.

  exchange:
    short_description: Swap two databases on the primary while their clients are stopped.
    options: &exchange
      postgresql_exchange:
        type: dict
        required: true
        description: The databases.
        options:
          name:
            type: str
            required: true
            description: Name of the live database, which the replacement takes over.
          new:
            type: str
            required: true
            description: Current name of the replacement database.
          aside:
            type: str
            required: true
            description: New name for the database that is replaced.

  exchangeable:
    short_description: Check that two databases can be swapped; changes nothing.
    options: *exchange
