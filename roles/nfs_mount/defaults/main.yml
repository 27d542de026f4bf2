---
nfs_mount_enabled: true
# false: the directory is mounted outside this role.
nfs_mount_managed: true
nfs_mount_server: ""
nfs_mount_export: ""
nfs_mount_directory: /srv/langflow
# UID and GID that own the share.
nfs_mount_owner_id: 860
# The README gives the reasons.
nfs_mount_options:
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
nfs_mount_before_units: []
nfs_mount_retry_seconds: 5
# Seconds that the share check may take before the share counts as hung.
nfs_mount_proof_timeout: 60
