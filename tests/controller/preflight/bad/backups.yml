---
# Backup targets.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: directory without a path
  set:
    backup_target: directory
  expect:
    - message: 'backup_directory: backup_target directory needs an absolute path'
      fix: name the mount point of storage that every database node has, such as /srv/langflow-backup

- name: directory on the node's own disk
  set:
    backup_target: directory
    backup_directory: /var/lib/postgresql/backup
  expect:
    - message: "backup_directory = /var/lib/postgresql/backup: is on the node's own disk, which is lost with the node"
      fix: name the mount point of storage that every database node has, such as /srv/langflow-backup

- name: root as the directory
  set:
    backup_target: directory
    backup_directory: /
  expect:
    - message: "backup_directory = /: is on the node's own disk, which is lost with the node"
      fix: name the mount point of storage that every database node has, such as /srv/langflow-backup

- name: bucket without endpoint and name
  set:
    backup_target: s3
  expect:
    - message: 'backup_s3_endpoint: backup_target s3 needs it'
      fix: URL of the object store for backups (https), with `backup_target` s3.
    - message: 'backup_s3_bucket: backup_target s3 needs it'
      fix: Bucket for backups, with `backup_target` s3. It has to exist.

- name: bucket in clear text
  set:
    backup_target: s3
    backup_s3_endpoint: http://s3.example.org
    backup_s3_bucket: backup
  expect:
    - message: 'backup_s3_endpoint = http://s3.example.org: pgBackRest connects to object storage only over TLS'
      fix: use https://; if a private CA signed its certificate, add that CA to extra_ca_certificates

- name: bucket as URL
  set:
    backup_target: s3
    backup_s3_endpoint: https://s3.example.org
    backup_s3_bucket: s3://backup
  expect:
    - message: 'backup_s3_bucket = s3://backup: is not a bucket name: 3 to 63 of a-z, 0-9, dot and hyphen'
      fix: use the bucket's bare name, without s3:// and path

- name: a target that does not exist
  set:
    backup_target: tape
  expect:
    - message: 'backup_target = tape: is not one of none, directory, s3, minio'
      fix: "Where backups go: a directory that all database nodes have mounted, a bucket (s3), the cluster's own store (minio), or nowhere."

- name: the cluster's own store in production
  set:
    backup_target: minio
  expect:
    - message: "backup_target = minio: also stores LangFlow's files, so its loss would destroy both the files and their backup"
      fix: use a directory or another object store; or set backup_live_store_accepted to true if that store is replicated elsewhere

- name: the cluster's own store where there is none
  set:
    storage_backend: s3
    external_s3_endpoint: https://s3.example.org
    external_s3_bucket: langflow
    backup_target: minio
  groups:
    minio: []
  expect:
    - message: 'backup_target = minio: storage_backend is s3: the cluster runs no MinIO'
      fix: use directory or s3

- name: the same object store for files and backups
  set:
    storage_backend: s3
    external_s3_endpoint: https://s3.example.org
    external_s3_bucket: langflow
    backup_target: s3
    backup_s3_endpoint: https://s3.example.org/
    backup_s3_bucket: backup
  groups:
    minio: []
  expect:
    - message: "backup_s3_endpoint = https://s3.example.org/: also stores LangFlow's files, so its loss would destroy both the files and their backup"
      fix: use a directory or another object store; or set backup_live_store_accepted to true if that store is replicated elsewhere
