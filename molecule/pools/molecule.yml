---
# Pools, the gateway with single sign-on, and the sandbox together, on three nodes. Needs npm.
# Not part of `make test`: `make molecule S=pools`.
ansible:
  env:
    LAB_OPTIONS: --topology unwatched --subnet 198.18.39.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: pools
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify
    - side_effect worker.yml
    - verify tests/routing
    - destroy
verifier:
  directory: tests
