---
uid: langflow-database
title: LangFlow · database and queue
rows:
  - title: PostgreSQL roles
    panels:
      - {title: Primary, max: 1, queries: {"{{node}}": patroni_primary}}
      - {title: Synchronous standby, max: 1, queries: {"{{node}}": patroni_sync_standby}}
      - title: Replication lag
        unit: bytes
        empty: no standby
        queries: {"{{node}}": 'scalar(max(patroni_xlog_location)) - (patroni_xlog_replayed_location and on (node) patroni_replica == 1)'}
  - title: PostgreSQL load
    panels:
      - title: Transactions per second
        queries: {"{{node}} {{datname}}": 'sum by (node, datname) (rate(pg_stat_database_xact_commit{datname!~"template.*"}[5m]))'}
      - title: Connections
        queries: {"{{node}} {{state}}": 'sum by (node, state) (pg_stat_activity_count{datname!=""}) > 0'}
      - title: Database size
        unit: bytes
        queries: {"{{datname}}": 'max by (datname) (pg_database_size_bytes{datname!~"template.*"})'}
      - title: Rollbacks per second
        queries: {"{{node}}": 'sum by (node) (rate(pg_stat_database_xact_rollback[5m]))'}
  - title: etcd
    panels:
      - {title: Member has a leader, max: 1, queries: {"{{node}}": etcd_server_has_leader}}
      - title: WAL fsync latency, P99
        unit: s
        queries: {"{{node}}": 'histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])))'}
      - {title: Leader changes per hour, queries: {"{{node}}": 'increase(etcd_server_leader_changes_seen_total[1h])'}}
  - title: Valkey
    panels:
      - {title: Connected replicas, queries: {"{{node}}": 'redis_connected_slaves'}}
      - {title: Memory used, unit: bytes, queries: {"{{node}}": redis_memory_used_bytes}}
      - {title: Commands per second, queries: {"{{node}}": 'rate(redis_commands_processed_total[5m])'}}
      - {title: Connected clients, queries: {"{{node}}": redis_connected_clients}}
