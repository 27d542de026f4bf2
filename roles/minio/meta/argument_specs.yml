---
argument_specs:
  main:
    short_description: Distributed MinIO, and a bucket and a user for LangFlow
    options: &options
      minio_members:
        type: list
        elements: dict
        default: []
        description: All members, including this node, in an order that must not change. Names are inventory host names.
        options:
          name:
            type: str
            required: true
            description: Inventory host name.
          address:
            type: str
            required: true
            description: IP address.
      minio_node_name:
        type: str
        default: '{{ inventory_hostname | member_name }}'
        description: This node's name in minio_members.
      minio_address:
        type: str
        default: ''
        description: Address of this node; MinIO listens only on this address.
      minio_no_log:
        type: bool
        default: true
        description: Hide tasks that carry secrets.
      minio_accept:
        type: list
        elements: str
        default: []
        description: >-
          C(pause) allows restarting all members at once, which a changed binary or environment requires. Files are unavailable for about 30 s.
      minio_client_available:
        type: bool
        default: true
        description: Whether the node's operating system has the package minio-client.
      minio_binary:
        type: str
        default: ''
        description: Path of the MinIO binary on the controller.
      minio_binary_sha256:
        type: str
        default: ''
        description: SHA-256 of that binary, hexadecimal.
      minio_compatible_binaries:
        type: list
        elements: str
        default: []
        description: SHA-256 of binaries that accept each other as peers, so that members change between them one at a time.
      minio_drives:
        type: list
        elements: str
        default:
          - /var/lib/minio/drive1
          - /var/lib/minio/drive2
        description: Directories of the drives, the same on every member.
      minio_allow_root_disk:
        type: bool
        default: false
        description: Accept drives on the file system of `/` or `/var/lib`.
      minio_port:
        type: int
        default: 9000
        description: Port of the S3 API (https).
      minio_console_port:
        type: int
        default: 0
        description: Port of the web console; 0 is off.
      minio_tls_dir:
        type: str
        default: /etc/langflow-ha/tls
        description: Directory with ca.crt, node.crt and node.key.
      minio_tls_group:
        type: str
        default: langflow-ha-tls
        description: Group that may read node.key.
      minio_region:
        type: str
        default: us-east-1
        description: S3 region of the server.
      minio_metrics_public:
        type: bool
        default: true
        description: Serve Prometheus metrics without a token.
      minio_memory_max:
        type: str
        default: 2G
        description: systemd MemoryMax.
      minio_root_user:
        type: str
        default: langflow-ha-root
        description: Name of the administrator if C(minio_root_access_key) is empty.
      minio_root_access_key:
        type: str
        default: ''
        description: Secret, random name of the administrator.
      minio_root_password:
        type: str
        default: ''
        description: Password of the administrator, 16 characters or more.
      minio_bucket:
        type: str
        default: langflow
        description: Bucket that LangFlow uses.
      minio_noncurrent_days:
        type: int
        default: 30
        description: Days that overwritten and deleted objects stay in the bucket as old versions. 0 keeps them for ever.
      minio_scrub_enabled:
        type: bool
        default: true
        description: Whether a periodic scrub reads every part on every drive and repairs checksum mismatches.
      minio_scrub_calendar:
        type: str
        default: Sun *-*-* 02:30:00
        description: Schedule of the scrub, as a systemd calendar expression.
      minio_heal_wait_seconds:
        type: int
        default: 600
        description: Seconds without progress after which a wait for healing fails. The entry point C(healed) waits this long in total, and only reports.
      minio_found_seconds:
        type: int
        default: 25
        description: Minimum uptime in seconds of every member before the entry point C(restart) stops one, so that clients use the others again.
      minio_access_key:
        type: str
        default: ''
        description: Access key of LangFlow's user.
      minio_secret_key:
        type: str
        default: ''
        description: Secret key of LangFlow's user, 16 characters or more.
      minio_further_buckets:
        type: list
        elements: dict
        default: []
        description: Additional buckets, each with a user that has no access outside it.
        options:
          name:
            type: str
            required: true
            description: Bucket.
          access_key:
            type: str
            required: true
            description: Access key of its user.
          secret_key:
            type: str
            required: true
            no_log: true
            description: Secret key of its user.
          versioned:
            type: bool
            description: Whether it keeps old versions of objects.
  restart:
    short_description: Restart this member once the cluster can tolerate losing it
    options: *options
  retire:
    short_description: Remove the previous bucket users after a key rotation
    options: *options
  fill:
    short_description: Heal objects written while this member was down, and wait until every drive is healed
    options: *options
  await_heal:
    short_description: Wait while the members heal, and fail if a heal stalls or keeps failing
    options:
      minio_heal_hosts:
        type: list
        elements: str
        required: true
        description: Inventory names of the members.
  healed:
    short_description: Wait until every drive is healed
    options: *options
