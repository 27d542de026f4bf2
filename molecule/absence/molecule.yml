---
# Members that return after a long absence or with torn files. Not part of `make test`: `make molecule S=absence`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.36.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: absence
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
verifier:
  directory: tests
