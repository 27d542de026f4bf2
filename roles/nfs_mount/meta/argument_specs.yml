---
argument_specs:
  main:
    short_description: Mount the shared directory and verify that it is usable
    options: &options
      nfs_mount_enabled:
        description: False skips the role on this node.
        type: bool
        default: true
      nfs_mount_managed:
        description: False means that the directory is mounted outside this role, which then only verifies it.
        type: bool
        default: true
      nfs_mount_server:
        description: Address of the server; an IPv6 address without brackets. Needed when managed.
        type: str
        default: ""
      nfs_mount_export:
        description: Path that the server exports. Needed when managed.
        type: str
        default: ""
      nfs_mount_directory:
        description: Mount point of the share.
        type: path
        default: /srv/langflow
      nfs_mount_owner_id:
        description: UID and GID that own the share.
        type: int
        default: 860
      nfs_mount_options:
        description: Mount options; the role's README gives the reason for each.
        type: list
        elements: str
        default:
          - vers=4.2
          - proto=tcp
          - hard
          - sync
          - timeo=50
          - retrans=2
          - retry=0
          - actimeo=3
          - lookupcache=positive
          - nosuid
          - nodev
          - noexec
      nfs_mount_before_units:
        description: Units that need the share. They are ordered after the mount, and are started when a retried mount succeeds.
        type: list
        elements: str
        default: []
      nfs_mount_retry_seconds:
        description: Seconds between mount attempts.
        type: int
        default: 5
      nfs_mount_proof_timeout:
        description: Seconds that the share check may take before the share counts as hung.
        type: int
        default: 60
  restart:
    short_description: Remount the share; this stops the units that need it, and the caller must start them again
    options: *options
