---
# No accepted run is lost in bursts, in planned work or with a node. Not part of `make test`: `make molecule S=runs`.
ansible:
  env:
    LAB_OPTIONS: --topology unwatched --subnet 198.18.42.0/24
scenario:
  name: runs
  test_sequence:
    - destroy
    - create
    - converge
    - verify
    - destroy
verifier:
  directory: tests
  options:
    s: true
