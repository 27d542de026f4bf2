---
# A running site gains a standby site. Then switchovers, and failovers inside either site.
# Not part of `make test`: `make molecule S=sites`.
ansible:
  env:
    LAB_OPTIONS: --topology sites --subnet 198.18.41.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: sites
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect pair.yml
    - side_effect ../shared/standby.yml
    - verify
    - destroy
verifier:
  directory: tests
