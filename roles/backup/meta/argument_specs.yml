---
argument_specs:
  main:
    short_description: Backups of database, files, flows and configuration
    description:
      - Uses pgBackRest for the database (full, differential, WAL) and restic for everything else. One passphrase encrypts both.
      - Runs on every database node. The timers act only on the Patroni primary.
    options: &options
      backup_enabled:
        type: bool
        default: false
        description: Whether to take backups. If false, the role removes its timers.
      backup_paired:
        type: bool
        default: false
        description: Whether the site has a second site. A standby site takes no backups, and a timer resumes them after its promotion.
      backup_site_name:
        type: str
        required: true
        description: Site name, used as the pgBackRest stanza and as the host of restic's snapshots.
      backup_passphrase:
        type: str
        required: true
        no_log: true
        description: Passphrase that encrypts all backups. They cannot be restored without it.
      backup_patroni_url:
        type: str
        required: true
        description: URL of the local Patroni REST API, which reports whether this node is the primary.
      backup_langflow_version:
        type: str
        required: true
        description: LangFlow release that the cluster runs. It is recorded in each backup and compared before a restore.
      backup_target_directory:
        type: str
        default: ""
        description: Backup directory on separate storage, such as an NFS mount. All database nodes must share it.
      backup_target_s3:
        type: dict
        default: {}
        description: Backup bucket. Empty means none. Otherwise all keys except region and ca_file are required.
        options: &store
          endpoint:
            type: str
            description: Endpoint URL. The backup target requires https.
          region:
            type: str
            default: us-east-1
            description: Region.
          bucket:
            type: str
            description: Bucket.
          access_key:
            type: str
            description: Access key.
          secret_key:
            type: str
            no_log: true
            description: Secret key.
          ca_file:
            type: str
            default: ""
            description: CA of the endpoint. Empty means the system trust store.
      backup_files_s3:
        type: dict
        default: {}
        description: Bucket with LangFlow's files.
        options: *store
      backup_tenants:
        type: list
        elements: dict
        default: []
        description: Tenants, whose files and flows get their own snapshots.
        options:
          name:
            type: str
            required: true
            description: Name of the tenant.
          role:
            type: str
            required: true
            description: Database role that owns both databases.
          database:
            type: str
            required: true
            description: Database with the tenant's flows.
          vector_database:
            type: str
            required: true
            description: Database with the tenant's knowledge bases.
          files_s3:
            type: dict
            required: true
            description: Bucket with the tenant's files.
            options: *store
      backup_files_directory:
        type: str
        default: ""
        description: Directory with LangFlow's files, if they are not in a bucket.
      backup_files_owner_id:
        type: int
        default: 0
        description: UID and GID of the owner of that directory. An NFS server may deny access to root.
      backup_configuration_directory:
        type: str
        default: ""
        description: >-
          Inventory directory on the controller. The vault stays encrypted. Plaintext private keys and password files are excluded; see
          docs/backup.md. Empty means none.
      backup_database_version:
        type: str
        default: "17"
        description: Major version of PostgreSQL.
      backup_database_directory:
        type: str
        default: ""
        description: Data directory of PostgreSQL.
      backup_dumps_enabled:
        description: Whether to dump an external PostgreSQL.
        type: bool
        default: true
      backup_database_method:
        description: Who runs PostgreSQL.
        type: str
        choices: [patroni, external]
        default: patroni
      backup_external_database:
        description: The external PostgreSQL, as the wiring describes it. Empty for the kit's own.
        type: dict
        default: {}
      backup_database_port:
        type: int
        default: 5432
        description: Port of PostgreSQL.
      backup_database_name:
        type: str
        default: langflow
        description: LangFlow's database.
      backup_database_login:
        type: str
        default: langflow
        description: LangFlow's database role. The system user postgres must be able to log in as this role over the Unix socket.
      backup_tls_ca_file:
        type: str
        default: /etc/langflow-ha/tls/ca.crt
        description: CA of Patroni's REST API.
      backup_tls_certificate_file:
        type: str
        default: /etc/langflow-ha/tls/node.crt
        description: This node's certificate.
      backup_tls_key_file:
        type: str
        default: /etc/langflow-ha/tls/node.key
        description: This node's key.
      backup_retention_database_days:
        type: int
        default: 28
        description: Point-in-time recovery window in days, regardless of the number of backups.
      backup_retention_days:
        type: int
        default: 14
        description: Number of daily snapshots of files, flows and configuration to keep.
      backup_retention_weeks:
        type: int
        default: 8
        description: Number of weekly snapshots to keep.
      backup_retention_months:
        type: int
        default: 12
        description: Number of monthly snapshots to keep.
      backup_full_calendar:
        type: str
        default: Sun *-*-* 02:00
        description: When full backups of the database are made (systemd calendar).
      backup_diff_calendar:
        type: str
        default: Mon..Sat *-*-* 02:00
        description: When differential backups of the database are made.
      backup_files_calendar:
        type: str
        default: "*-*-* 03:00"
        description: When all of LangFlow's files are saved.
      backup_uploads_calendar:
        type: str
        default: minutely
        description: When new, replaced and deleted files are recorded in the target.
      backup_flows_calendar:
        type: str
        default: "*-*-* *:05"
        description: When flows are exported as JSON and saved.
      backup_config_calendar:
        type: str
        default: "*-*-* 04:00"
        description: When the configuration is saved.
      backup_check_calendar:
        type: str
        default: "*:0/10"
        description: When to check WAL archiving, gaps and backup ages, and write the metrics.
      backup_verify_calendar:
        type: str
        default: Sat *-*-* 05:00
        description: When to read and verify all data in the target.
      backup_prove_calendar:
        type: str
        default: Sun *-*-* 05:00
        description: When to run the restore test, which restores the newest backup next to the primary and compares the two.
      backup_random_delay_minutes:
        type: int
        default: 10
        description: Maximum random delay of a backup, so that sites do not start at the same time.
      backup_maximum_age_hours:
        type: dict
        default: {database: 30, files: 30, flows: 3, config: 30}
        description: >-
          The kinds of backup to take, and the maximum age of the newest backup of each kind. C(files) includes the kind C(uploads), whose limit is 0.5
          unless it is given.
      backup_archive_queue_max:
        type: str
        default: 4GiB
        description: WAL that may queue while the target is unavailable. Further WAL is dropped. See docs/backup.md.
      backup_process_max:
        type: int
        default: 2
        description: Number of processes for compression and transfer.
      backup_textfile_directory:
        type: str
        default: /var/lib/prometheus/node-exporter
        description: Where the node exporter reads metrics. Empty for none.
      backup_work_directory:
        type: str
        default: /var/lib/langflow-ha-backup
        description: Directory for staging copies and records. It needs space for all of LangFlow's files and flows.
      backup_scratch_port:
        type: int
        default: 5499
        description: Port on 127.0.0.1 for a temporary database restored next to the running one.
      backup_memory_max:
        type: str
        default: 1G
        description: Memory limit of one backup.
      backup_no_log:
        type: bool
        default: true
        description: Hide tasks that handle secrets.
  first:
    short_description: Start an initial backup of each kind that has none
    options: *options
