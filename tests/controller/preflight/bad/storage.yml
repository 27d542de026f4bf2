---
# Object stores and shared directories.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: S3 without endpoint and bucket
  set:
    storage_backend: s3
  groups:
    minio: []
  expect:
    - message: 'external_s3_endpoint: storage_backend s3 needs it'
      fix: URL of the object store, with `storage_backend` s3.
    - message: 'external_s3_bucket: storage_backend s3 needs it'
      fix: Bucket for LangFlow's files, with `storage_backend` s3.

- name: S3 without scheme, bucket as URL
  set:
    storage_backend: s3
    external_s3_endpoint: s3.example.org
    external_s3_bucket: s3://langflow
  groups:
    minio: []
  expect:
    - message: 'external_s3_endpoint = s3.example.org: is not a URL that starts with http:// or https://'
      fix: URL of the object store, with `storage_backend` s3.
    - message: 'external_s3_bucket = s3://langflow: is not a bucket name: 3 to 63 of a-z, 0-9, dot and hyphen'
      fix: use the bucket's bare name, without s3:// and path

- name: hosts for two stores at once
  set:
    storage_backend: nfs
    external_shared_directory: /mnt/filer/langflow
  expect:
    - message: 'group minio = n1, n2, n3: storage_backend is nfs, so nothing would use it'
      fix: leave the group minio empty, or set storage_backend to minio

- name: an NFS server that nobody asked for
  groups:
    nfs_server: [n1]
  expect:
    - message: 'group nfs_server = n1: storage_backend is minio, so nothing would use it'
      fix: leave the group nfs_server empty, or set storage_backend to nfs

- name: NFS without a place
  set:
    storage_backend: nfs
  groups:
    minio: []
  expect:
    - message: 'storage_backend = nfs: no share is configured'
      fix: either put one host into the group nfs_server, or name your filer (external_nfs_server and
        external_nfs_export), or a directory that you mount (external_shared_directory)

- name: NFS in two places
  set:
    storage_backend: nfs
    external_nfs_server: 198.18.10.40
    external_nfs_export: /export/langflow
    external_shared_directory: /mnt/filer
  groups:
    minio: []
  expect:
    - message: 'storage_backend = nfs: more than one share is configured: external_nfs_server (198.18.10.40) and
        external_shared_directory (/mnt/filer)'
      fix: either put one host into the group nfs_server, or name your filer (external_nfs_server and
        external_nfs_export), or a directory that you mount (external_shared_directory)

- name: two NFS servers, on LangFlow nodes
  set:
    storage_backend: nfs
  groups:
    minio: []
    nfs_server: [n1, n2]
  expect:
    - message: 'group nfs_server = n1, n2: NFS servers do not replicate, so each would have different files'
      fix: keep one; to avoid a single point of failure, use minio or an NFS appliance (docs/storage.md)
    - message: 'group nfs_server = n1: a machine that mounts its own export can lock up when memory runs short, and its
        loss would also take down a LangFlow or a database node'
      fix: use a machine that runs neither LangFlow nor PostgreSQL, such as the witness
    - message: 'group nfs_server = n2: a machine that mounts its own export can lock up when memory runs short, and its
        loss would also take down a LangFlow or a database node'
      fix: use a machine that runs neither LangFlow nor PostgreSQL, such as the witness

- name: filer as mount takes it, without a path
  set:
    storage_backend: nfs
    external_nfs_server: filer.example.org:/export
  groups:
    minio: []
  expect:
    - message: 'external_nfs_server = filer.example.org:/export: is neither an address nor a name'
      fix: write the path into external_nfs_export, and IPv6 addresses without brackets
    - message: 'external_nfs_export: external_nfs_server needs it'
      fix: Path that your filer exports, with `external_nfs_server`.

- name: shared directory that is none, of root
  set:
    storage_backend: nfs
    external_shared_directory: "mnt/filer"
    shared_files_owner_id: 0
  groups:
    minio: []
  expect:
    - message: 'external_shared_directory = mnt/filer: must be an absolute path other than /, with only letters, digits
        and ._-'
      fix: write it like /srv/langflow
    - message: 'shared_files_owner_id = 0: NFS servers map root to nobody'
      fix: use one between 1 and 65533 that no other user has on the nodes, such as 860

- name: shared directory that is the root, of nobody
  set:
    storage_backend: nfs
    external_shared_directory: "/"
    shared_files_owner_id: 65534
  groups:
    minio: []
  expect:
    - message: 'external_shared_directory = /: must be an absolute path other than /, with only letters, digits and ._-'
      fix: write it like /srv/langflow
    - message: 'shared_files_owner_id = 65534: is not a valid user ID'
      fix: use one between 1 and 65533 that no other user has on the nodes, such as 860
