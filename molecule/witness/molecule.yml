---
# Automatic failover between two sites with a witness, and DNS failover.
# Not part of `make test`: `make molecule S=witness`.
ansible:
  env:
    LAB_OPTIONS: --topology sites --subnet 198.18.56.0/24
  playbooks:
    prepare: ../shared/two_sites.yml
scenario:
  name: witness
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect ../shared/standby.yml
    - side_effect ../../playbooks/witness.yml
    - side_effect dns.yml
    - verify
    - destroy
verifier:
  directory: tests
