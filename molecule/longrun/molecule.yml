---
# Faults of months of running: growing data, lost WAL and second failures.
# Not part of `make test`: `make molecule S=longrun`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.32.0/24
scenario:
  name: longrun
  test_sequence:
    - destroy
    - create
    - converge
    - verify
    - destroy
verifier:
  directory: tests
