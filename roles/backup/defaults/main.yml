---
# Required when enabled, with no default: backup_site_name, backup_passphrase, backup_patroni_url, backup_langflow_version.
backup_enabled: false
backup_paired: false

# The backup target: either a directory mounted on every database node, or a bucket.
backup_target_directory: ""
backup_target_s3: {}
# The location of LangFlow's files: a bucket or a directory.
backup_files_s3: {}
backup_files_directory: ""
backup_files_owner_id: 0
backup_tenants: []
# On the controller. The vault stays encrypted; plaintext keys and password files are excluded.
backup_configuration_directory: ""

backup_database_version: "17"
backup_database_directory: ""
backup_database_port: 5432
backup_database_name: langflow
backup_database_login: langflow
backup_tls_ca_file: /etc/langflow-ha/tls/ca.crt
backup_tls_certificate_file: /etc/langflow-ha/tls/node.crt
backup_tls_key_file: /etc/langflow-ha/tls/node.key

# Retention is in days, not a count, so that manual and pre-upgrade backups do not displace scheduled ones.
backup_retention_database_days: 28
backup_retention_days: 14
backup_retention_weeks: 8
backup_retention_months: 12

# systemd calendar expressions.
backup_full_calendar: Sun *-*-* 02:00
backup_diff_calendar: Mon..Sat *-*-* 02:00
backup_files_calendar: "*-*-* 03:00"
backup_uploads_calendar: minutely
backup_flows_calendar: "*-*-* *:05"
backup_config_calendar: "*-*-* 04:00"
backup_check_calendar: "*:0/10"
backup_verify_calendar: Sat *-*-* 05:00
backup_prove_calendar: Sun *-*-* 05:00
backup_random_delay_minutes: 10

# An older backup raises an alert. The limits exceed the schedule's interval, so that the next run has time to finish.
# `files` brings the kind `uploads` with it, whose limit is 0.5 unless it is given here.
backup_maximum_age_hours:
  database: 30
  files: 30
  flows: 3
  config: 30

# WAL that may queue while the target is unavailable. Beyond this, pgBackRest drops WAL to keep the database running and its disk free, which leaves a
# gap in point-in-time recovery until the next backup. Equals the WAL that an offline standby may retain (postgresql_max_slot_wal_keep_size). Both
# retain the same WAL, so the space is needed only once.
backup_archive_queue_max: 4GiB
backup_process_max: 2

backup_textfile_directory: /var/lib/prometheus/node-exporter
backup_work_directory: /var/lib/langflow-ha-backup
backup_scratch_port: 5499
backup_memory_max: 1G
backup_no_log: true
backup_dumps_enabled: true
backup_database_method: patroni
backup_external_database: {}
