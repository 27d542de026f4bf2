---
nfs_server_directory: /srv/nfs/langflow
# UID and GID that own the directory. NFS clients identify users only by number.
nfs_server_owner_id: 860
# A client that is silent for the lease time loses its locks. A restarted server waits the grace time for
# its previous clients. The kernel's minimum is 10 seconds.
nfs_server_lease_seconds: 10
nfs_server_grace_seconds: 15
nfs_server_threads: 16
