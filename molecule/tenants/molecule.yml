---
# A site with two tenants: addition, isolation, monitoring, a lost node, restore and removal.
# Not part of `make test`: `make molecule S=tenants`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.47.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: tenants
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
