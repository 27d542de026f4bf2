---
# Files and backups in external object storage other than MinIO: versitygw, over TLS with its own CA.
ansible:
  env:
    LAB_OPTIONS: --topology s3 --subnet 198.18.24.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: s3
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify
    - destroy
verifier:
  directory: tests
