---
# An upgrade to a real LangFlow release with migrations: first one that cannot start, then a successful one and its rollback.
# The last upgrade loses a node.
# Not part of `make test`: `make molecule S=offlineupgrade`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.25.0/24
scenario:
  name: offlineupgrade
  test_sequence:
    - destroy
    - create
    - side_effect steps/deploy_old.yml
    - converge
    - verify
    - side_effect steps/failing.yml
    - verify
    - side_effect steps/forward.yml
    - verify
    - side_effect steps/again.yml
    - side_effect steps/back.yml
    - verify
    - verify tests
    - verify
    - destroy
verifier:
  directory: ${MOLECULE_PROJECT_DIRECTORY}/molecule/upgrade/tests
