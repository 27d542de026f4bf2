---
# PgBouncer is turned on and off on a serving site with one tenant.
# Not part of `make test`: `make molecule S=pgbouncer`.
ansible:
  env:
    LAB_OPTIONS: --topology unwatched --subnet 198.18.48.0/24
  playbooks:
    prepare: ../tenants/prepare.yml
scenario:
  name: pgbouncer
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
verifier:
  directory: tests
