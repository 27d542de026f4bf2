---
argument_specs:
  main:
    short_description: Export one directory over NFSv4.2, to the cluster nodes only
    options:
      nfs_server_address:
        description: Address of this node that the server listens on.
        type: str
        required: true
      nfs_server_clients:
        description: Addresses or networks that may mount the directory.
        type: list
        elements: str
        required: true
      nfs_server_directory:
        description: Exported directory. It must be on a persistent disk, preferably a dedicated one.
        type: path
        default: /srv/nfs/langflow
      nfs_server_owner_id:
        description: UID and GID that own the directory.
        type: int
        default: 860
      nfs_server_lease_seconds:
        description: Seconds of silence after which a client loses its locks; 10 to 3600.
        type: int
        default: 10
      nfs_server_grace_seconds:
        description: Seconds that a restarted server waits for its previous clients before it serves new requests; 10 to 3600.
        type: int
        default: 15
      nfs_server_threads:
        description: Number of server threads; each handles one request at a time.
        type: int
        default: 16
  restart:
    short_description: Restart the server; clients wait for the grace time
