---
argument_specs:
  main:
    short_description: Migrate a single-node LangFlow into the cluster
    description:
      - >-
        Runs on one LangFlow node. C(main) inspects, copies and validates the old instance. C(rehearse) and C(move) convert it, and C(clean) removes
        the temporary files. playbooks/adopt.yml defines the order.
    options: &options
      adopt_site:
        description: Name of the site that adopts the instance.
        type: str
        required: true
      adopt_yes:
        description: Set to the site name to skip the confirmation prompt.
        type: str
        default: ""
      adopt_source_host:
        description: Inventory host with the old instance.
        type: str
        default: ""
      adopt_source_directory:
        description: >-
          Configuration directory of the old instance (LANGFLOW_CONFIG_DIR), which contains its files. For a container, the volume's directory on the host.
        type: str
        default: ""
      adopt_source_database:
        description: Path of the SQLite database on the old host.
        type: str
        default: "{{ adopt_source_directory }}/langflow.db"
      adopt_source_url:
        description: URL of the old instance's PostgreSQL database, for pg_dump and psql on the old host.
        type: str
        default: ""
        no_log: true
      adopt_source_dump_command:
        description: >-
          Command on the old host that prints the old database as `pg_dump --format=custom` does. It is logged, so it
          must contain no password.
        type: list
        elements: str
        default: []
      adopt_source_dump_file:
        description: File on the old host that `pg_dump --format=custom` wrote after the old instance was stopped.
        type: str
        default: ""
      adopt_source_stop:
        description: >-
          Command that stops the old instance, such as [systemctl, stop, langflow]. Empty means that it is already stopped. Nothing is moved while a
          process has the database open.
        type: list
        elements: str
        default: []
      adopt_source_start:
        description: Command that starts the old instance again if the move fails, such as [docker, start, langflow]. If empty, start it manually.
        type: list
        elements: str
        default: []
      adopt_source_work_directory:
        description: Directory on the old host with enough free space for a copy of the database and files.
        type: path
        default: /var/tmp
      adopt_replace:
        description: Whether to replace the data of a cluster that already has users. The previous data is kept in the database `adopt_aside_database`.
        type: bool
        default: false
      adopt_accept:
        description: >-
          Failed LangFlow checks to accept, by the name before the colon, such as files (rows whose file content is missing). Add knowledge_bases to
          leave behind the disk-only knowledge bases of an instance older than LangFlow 1.10.
          Add flows to accept that some flows will stop.
          Add in_use if the remaining clients of an old PostgreSQL database do not write.
        type: list
        elements: str
        default: []
      adopt_drop_orphans:
        description: >-
          Whether to drop rows that reference deleted rows, or clear the reference, as PostgreSQL would have done. SQLite does neither, so old
          instances contain such rows.
        type: bool
        default: false
      adopt_database:
        description: Database that the old instance is converted into before the databases are swapped.
        type: str
        required: true
      adopt_database_hosts:
        description: Inventory hosts of the cluster's PostgreSQL. The primary restores a dump.
        type: list
        elements: str
        default: []
      adopt_database_user:
        description: LangFlow's PostgreSQL login, which restores a dump.
        type: str
        default: langflow
      adopt_aside_database:
        description: Name under which the cluster's previous database is kept.
        type: str
        required: true
      adopt_mark:
        description: Comment that marks `adopt_database` until it is in use. A database without this comment is never dropped.
        type: str
        required: true
      adopt_undone_database:
        description: Name under which an adopted database is kept when the adoption is undone.
        type: str
        required: true
      adopt_version:
        description: LangFlow version of the cluster.
        type: str
        required: true
      adopt_secret_key:
        description: The cluster's secret key. Must equal the old instance's key.
        type: str
        required: true
        no_log: true
      adopt_superuser:
        description: Name of the cluster's superuser.
        type: str
        required: true
      adopt_superuser_password:
        description: Password of the cluster's superuser.
        type: str
        required: true
        no_log: true
      adopt_shared_directory:
        description: Shared directory for LangFlow's files. Empty with object storage.
        type: str
        default: ""
      adopt_bucket:
        description: Bucket that the files are copied to when the cluster uses object storage.
        type: str
        required: true
      adopt_prefix:
        description: Prefix of LangFlow's objects in the bucket.
        type: str
        default: files
      adopt_no_log:
        description: Hide tasks that carry secrets.
        type: bool
        default: true
  rehearse:
    short_description: Convert the copy while the old instance keeps running
    options: *options
  move:
    short_description: Stop the old instance, take a final copy, convert it and check the result
    options: *options
  clean:
    short_description: Remove the copies
    options: *options
  undo:
    short_description: Prompt for confirmation before undoing an adoption
    options: *options
