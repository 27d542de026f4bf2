---
# A company's site: its inventory and accounts, a proxy in front, an outbound proxy and a chat widget.
# Not part of `make test`: `make molecule S=company`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.33.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: company
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
verifier:
  directory: tests
