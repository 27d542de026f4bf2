---
# Self-healing: a spare node joins when an alert fires, a timer detects flow drift, and two leaking LangFlows restart one after the other.
# Takes 20 minutes, mostly waiting for alert rules, so not part of `make test`: `make molecule S=healing`.
ansible:
  env:
    LAB_OPTIONS: --nodes 1 --subnet 198.18.26.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: healing
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    # The tests themselves trigger the alert and the memory leaks.
    - verify
    - destroy
verifier:
  directory: tests
