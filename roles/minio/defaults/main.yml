---
# Every member: [{name: n1, address: 198.18.10.11}, ...]. The order is part of the drive layout, so MinIO
# rejects a different order once the cluster exists. A single member also works.
minio_members: []
minio_node_name: "{{ inventory_hostname | member_name }}"
minio_address: ""
minio_no_log: true
# pause: allow restarting all members at once when a change requires it.
minio_accept: []

minio_client_available: true
# The binary on the controller, and its expected checksum.
minio_binary: ""
minio_binary_sha256: ""
minio_compatible_binaries: []

# The same on every member.
minio_drives: [/var/lib/minio/drive1, /var/lib/minio/drive2]
# MinIO rejects drives on the root file system, because filling it stops the node. Set to true for labs,
# or when the root file system's free space is monitored by other means.
minio_allow_root_disk: false
minio_port: 9000
# 0: no web console.
minio_console_port: 0
minio_tls_dir: /etc/langflow-ha/tls
# The group that may read the node's key.
minio_tls_group: langflow-ha-tls
minio_region: us-east-1
# Metrics contain bucket names and sizes but no data, and the port is for internal networks only.
minio_metrics_public: true
minio_memory_max: 2G

# The administrator's name. Prefer a random one in minio_root_access_key, which takes precedence: docs/storage.md.
minio_root_user: langflow-ha-root
minio_root_access_key: ""
minio_root_password: ""
# LangFlow's bucket. Its user has no access outside this bucket.
minio_bucket: langflow
# Days that overwritten and deleted objects stay recoverable. 0 keeps them forever, so disk usage only grows.
minio_noncurrent_days: 30
# The scrub reads every part on every drive and repairs checksum mismatches. Schedule it off-peak, as a systemd calendar expression.
minio_scrub_enabled: true
minio_scrub_calendar: "Sun *-*-* 02:30:00"
# A wait for healing fails after this long without progress.
minio_heal_wait_seconds: 600
# Delay between the restarts of two members. A restarted member misses objects until it has found its peers, so clients with health
# checks wait before they use it. The kit's proxies wait for 15 s without a slow response.
minio_found_seconds: 25
minio_access_key: ""
minio_secret_key: ""
# Additional unversioned buckets, each with its own user that has no access outside it: {name, access_key, secret_key}.
minio_further_buckets: []
