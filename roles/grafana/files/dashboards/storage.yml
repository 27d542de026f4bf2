---
uid: langflow-storage
title: LangFlow · storage and backups
rows:
  - title: Object store (MinIO)
    panels:
      - {title: Offline drives, kind: stat, empty: no object store, queries: {drives: max(minio_cluster_drive_offline_total)}}
      - {title: Offline nodes, kind: stat, empty: no object store, queries: {nodes: max(minio_cluster_nodes_offline_total)}}
      - {title: Usable free space, kind: stat, unit: bytes, empty: no object store, queries: {free: min(minio_cluster_capacity_usable_free_bytes)}}
  - title: Object store usage
    panels:
      - {title: Stored bytes, unit: bytes, empty: no usage data from MinIO, queries: {stored: max(minio_cluster_usage_total_bytes)}}
      - {title: Stored objects, empty: no usage data from MinIO, queries: {stored: max(minio_cluster_usage_object_total)}}
  - title: File systems
    panels:
      - title: Disk space used
        unit: percentunit
        max: 1
        queries: {"{{node}} {{mountpoint}}": 'node:filesystem_used:ratio'}
      - title: Disk busy time
        unit: percentunit
        max: 1
        empty: the node reports no disk
        queries: {"{{node}} {{device}}": 'node:disk_busy:ratio_rate5m'}
  - title: Backups
    panels:
      - {title: Age of the newest backup, unit: s, empty: no backups, queries: {"{{kind}}": 'time() - max by (kind) (langflow_backup_last_success_timestamp_seconds)'}}
      - {title: Restored size of the newest backup, unit: bytes, empty: no backups, queries: {"{{kind}}": max by (kind) (langflow_backup_last_size_bytes)}}
      - {title: Backup problems, kind: stat, empty: no backups, queries: {problems: max(langflow_backup_problems)}}
