---
# Day-two operations on two sites, in the order that docs/sites.md gives: an upgrade, certificates, secrets, flows, a restore, and backups after a switchover.
# Not part of `make test`: `make molecule S=sitesdaytwo`.
ansible:
  env:
    LAB_OPTIONS: --topology sites --subnet 198.18.51.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: sitesdaytwo
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect ../shared/standby.yml
    - verify
    - destroy
verifier:
  directory: tests
