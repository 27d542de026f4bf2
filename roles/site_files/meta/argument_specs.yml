---
argument_specs:
  main:
    short_description: Copy LangFlow's files from the writing site to the standby site
    options:
      site_files_enabled:
        description: Whether the site has a second site. If not, the role removes its units.
        type: bool
        default: false
      site_files_own:
        description: This site's bucket, as `endpoints` (URLs, tried in turn), `bucket` and `region`. Not used with a share.
        type: dict
        default: {endpoints: [], bucket: "", region: ""}
      site_files_peer:
        description: The other site's bucket, in the same form. With a share, `endpoints` are the other site's file servers.
        type: dict
        default: {endpoints: [], bucket: "", region: ""}
      site_files_access_key:
        description: S3 access key that both sites accept.
        type: str
        default: ""
      site_files_secret_key:
        description: S3 secret key that both sites accept.
        type: str
        default: ""
        no_log: true
      site_files_tenants:
        description: Tenants, whose buckets are copied between the same endpoints.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Name of the tenant.
            type: str
            required: true
          bucket:
            description: The tenant's bucket at this site.
            type: str
            required: true
          peer_bucket:
            description: The tenant's bucket at the other site.
            type: str
            required: true
      site_files_tenant_keys:
        description: The S3 keys of each tenant.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Name of the tenant.
            type: str
            required: true
          access_key:
            description: S3 access key that opens both buckets.
            type: str
            required: true
          secret_key:
            description: S3 secret key that opens both buckets.
            type: str
            required: true
            no_log: true
      site_files_databases:
        description: The databases whose rows name the files, each with `tenant` (or empty), `name` and `login`.
        type: list
        elements: dict
        default: []
      site_files_listen:
        description: Whether both sites run the kit's MinIO, which announces new files. They are then copied at once.
        type: bool
        default: false
      site_files_private_ca:
        description: Whether the endpoints have certificates of the sites' CA. If not, the system's trust store is used.
        type: bool
        default: true
      site_files_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: str
        default: /etc/langflow-ha/tls
      site_files_directory:
        description: Directory of LangFlow's files on the share. Empty if the files are in a bucket.
        type: str
        default: ""
      site_files_owner_id:
        description: UID and GID of the files on the share.
        type: int
        default: 860
      site_files_address:
        description: Address on which the share is served to the other site.
        type: str
        default: 127.0.0.1
      site_files_port:
        description: Port on which the share is served to the other site.
        type: int
        default: 7958
      site_files_deleted_days:
        description: Days for which the standby site keeps a file that the writing site has deleted.
        type: int
        default: 7
      site_files_memory_max:
        description: Memory limit of a pass and of the file server. Their memory use grows with the largest directory.
        type: str
        default: 1G
      site_files_no_log:
        description: Whether to hide the task that handles the S3 keys.
        type: bool
        default: true
