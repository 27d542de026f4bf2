---
# Required, with no default: postgresql_members, postgresql_node_name, postgresql_address, postgresql_etcd_hosts,
# postgresql_superuser_password, postgresql_replication_password, postgresql_rewind_password, postgresql_rest_password.

postgresql_packages:
  - postgresql-{{ postgresql_version }}
  - postgresql-{{ postgresql_version }}-pgvector
  - patroni
  - python3-psycopg2
  - python3-etcd
  - python3-pythonjsonlogger
  - acl
postgresql_platform_version: "17"
postgresql_version: "{{ postgresql_platform_version }}"
# Debian assigns system UIDs up from 100 and down from 999. For a UID above 999, logind would remove the user's shared memory.
postgresql_user_id: 543

postgresql_scope: langflow
postgresql_namespace: /service/
# Point Patroni only at this node's etcd member, if that member responds when Patroni starts.
postgresql_etcd_own_member_alone: false
postgresql_port: 5432
postgresql_rest_port: 8008
postgresql_data_dir: "/var/lib/postgresql/{{ postgresql_version }}/{{ postgresql_scope }}"
postgresql_initdb: [data-checksums, {encoding: UTF8}, {locale: C.UTF-8}]

postgresql_tls_ca_file: /etc/langflow-ha/tls/ca.crt
postgresql_tls_certificate_file: /etc/langflow-ha/tls/node.crt
postgresql_tls_key_file: /etc/langflow-ha/tls/node.key
postgresql_tls_group: langflow-ha-tls

postgresql_superuser_name: postgres
postgresql_replication_name: replicator
postgresql_rewind_name: rewind
postgresql_rest_user: patroni

# Networks (CIDR) that may log in with a password over TLS. Members can always connect to each other.
postgresql_client_networks: []
postgresql_remote_members: []
postgresql_begins_as_standby: false
postgresql_pre_promote: ""
# Lines for pg_hba.conf ahead of the role's own.
postgresql_extra_hba: []
postgresql_pooler_user: ""

# ttl must be at least 20 and at least loop_wait + 2 * retry_timeout, the time that Patroni gives a leader to renew
# its lock. Without fast failover, losing the leader's host causes an outage of about ttl.
postgresql_patroni_ttl: 20
# Also how long a crash of PostgreSQL itself can go unnoticed.
postgresql_patroni_loop_wait: 2
postgresql_patroni_retry_timeout: 5
# A leader whose server does not come back within this many seconds gives up its role.
postgresql_patroni_primary_start_timeout: 60
# Bytes that an asynchronous replica may lag behind and still be promoted.
postgresql_maximum_lag_on_failover: 1048576
postgresql_synchronous_node_count: 1
# Commits wait while no standby streams. With two members, the loss of either one would then stop all writes.
postgresql_two_copies: "{{ postgresql_members | length > 2 }}"
# automatic (use the watchdog if the device exists), off or required.
postgresql_watchdog_mode: automatic
postgresql_watchdog_device: /dev/watchdog
postgresql_tags: {}

# A LangFlow worker opens up to 55 connections (10+20 main pool, 3 run queue, 2 telemetry, 20 knowledge bases). Preflight adds them up.
postgresql_max_connections: 300
# One value for the whole cluster, so it is not derived from any one node's memory.
postgresql_shared_buffers: 256MB
postgresql_effective_cache_size: 768MB
postgresql_max_wal_size: 2GB
# A standby that falls behind by more WAL than this is re-cloned, so that the primary's disk does not fill up.
postgresql_max_slot_wal_keep_size: 4GB
# Seconds for which WAL is kept for an absent standby; one that returns later is re-cloned. Archiving fills a segment every minute, and
# Patroni 4.0 does not replace a slot that has exceeded the size above, so the slot should expire first.
postgresql_member_slots_ttl: 7200
# Command that archives a WAL segment (%p); empty disables archiving. The current primary runs it.
postgresql_archive_command: ""
# Seconds after which a partly filled segment is archived. This plus the transfer time is the RPO for a disaster.
postgresql_archive_timeout: 60
# Directories outside the data directory that the archive command writes to. Each must exist when Patroni starts, or it stays read-only.
postgresql_writable_paths: []
# Merged into postgresql_parameters, overriding its values.
postgresql_extra_parameters: {}
postgresql_parameters:
  max_connections: "{{ postgresql_max_connections }}"
  shared_buffers: "{{ postgresql_shared_buffers }}"
  effective_cache_size: "{{ postgresql_effective_cache_size }}"
  password_encryption: scram-sha-256
  wal_level: replica
  max_wal_senders: 10
  max_replication_slots: 10
  max_wal_size: "{{ postgresql_max_wal_size }}"
  max_slot_wal_keep_size: "{{ postgresql_max_slot_wal_keep_size }}"
  wal_keep_size: 256MB
  wal_compression: lz4
  synchronous_commit: "on"
  # Patroni restarts a crashed server, or gives up the leader role if it cannot. With a full disk, PostgreSQL itself
  # would retry forever while Patroni waits for primary_start_timeout.
  restart_after_crash: "off"
  # The data directory is synced before crash recovery. Syncing file by file adds seconds of downtime, even in a small cluster.
  recovery_init_sync_method: syncfs
  archive_mode: "{{ 'on' if postgresql_archive_command else 'off' }}"
  archive_command: "{{ postgresql_archive_command }}"
  archive_timeout: "{{ postgresql_archive_timeout }}"
  # These timeouts detect a silently lost peer sooner than the kernel's 15 minutes.
  wal_sender_timeout: 10s
  wal_receiver_timeout: 10s
  # A new primary's commits wait for a standby, which by default tries to connect only every 5 s.
  wal_retrieve_retry_interval: 1s
  tcp_keepalives_idle: 10
  tcp_keepalives_interval: 5
  tcp_keepalives_count: 3
  tcp_user_timeout: 15s
  client_connection_check_interval: 10s
  # Long enough for LangFlow's migrations, which may hold their lock in an idle transaction.
  idle_in_transaction_session_timeout: 30min
  log_line_prefix: "[%p] %q%u@%d %h "
  log_lock_waits: "on"
  log_min_duration_statement: 5s
  # The parameters of a slow statement are users' requests and messages.
  log_parameter_max_length: 0
  log_autovacuum_min_duration: 60s

# What Patroni keeps in etcd. After the bootstrap the running cluster owns it: the role changes single values through the
# REST API and leaves keys that are not named here alone. null removes a key.
postgresql_dynamic_config:
  ttl: "{{ postgresql_patroni_ttl }}"
  loop_wait: "{{ postgresql_patroni_loop_wait }}"
  retry_timeout: "{{ postgresql_patroni_retry_timeout }}"
  primary_start_timeout: "{{ postgresql_patroni_primary_start_timeout }}"
  maximum_lag_on_failover: "{{ postgresql_maximum_lag_on_failover }}"
  synchronous_mode: true
  synchronous_mode_strict: "{{ postgresql_two_copies | bool }}"
  synchronous_node_count: "{{ postgresql_synchronous_node_count }}"
  failsafe_mode: true
  member_slots_ttl: "{{ postgresql_member_slots_ttl }}"
  postgresql:
    use_pg_rewind: true
    use_slots: true
    # A previous leader that cannot be rewound is re-cloned automatically. Synchronous replication ensures that
    # no acknowledged write exists only there. The site guard suspends both settings at a standby site.
    remove_data_directory_on_rewind_failure: true
    remove_data_directory_on_diverged_timelines: true
    parameters: "{{ postgresql_parameters | combine(postgresql_extra_parameters) }}"

# {name, password, acts_as?, configuration?, databases? (default all)}; never superusers. Example in the README.
postgresql_roles: []
# {name, owner, extensions?}
postgresql_databases: []

# Defaults for the application's sessions; used by the wiring of postgresql_roles. statement_timeout ends a stuck query;
# the longest statement of a LangFlow migration must fit. lock_timeout is below it, so that a migration that waits for a
# busy table fails with the true reason instead of queueing all other sessions behind it.
postgresql_application_configuration:
  statement_timeout: 10min
  lock_timeout: 60s

postgresql_memory_max: infinity
postgresql_cpu_weight: 300
postgresql_io_weight: 300
postgresql_wait_seconds: 300
# For tasks_from await: maximum replication lag of a member.
postgresql_behind_bytes: 16777216
# Switchover candidate; empty: the synchronous standby.
postgresql_successor: ""
# Task files around a switchover, if the running Patroni does not wait for open transactions itself.
postgresql_before_hand_over: ""
postgresql_after_hand_over: ""
postgresql_no_log: true
# For tasks_from databases. After a restore, no standby can connect until the passwords are set, so these commits must not wait for one.
postgresql_standbys_stopped: false
