---
# One of two sites loses power or its link: failover by an operator, rejoin and failback.
# Not part of `make test`: `make molecule S=siteloss`.
ansible:
  env:
    LAB_OPTIONS: --topology sites --subnet 198.18.55.0/24
  playbooks:
    prepare: ../shared/two_sites.yml
scenario:
  name: siteloss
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
