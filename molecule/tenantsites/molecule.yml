---
# A tenant on two sites with Valkey, monitoring and a slow link: files, forwarding, a switchover and a site loss.
# Not part of `make test`: `make molecule S=tenantsites`, as root.
ansible:
  env:
    LAB_OPTIONS: --topology fullsites --subnet 198.18.49.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: tenantsites
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect standby.yml
    - verify
    - destroy
verifier:
  directory: tests
