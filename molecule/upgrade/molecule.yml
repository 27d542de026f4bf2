---
# Uses three real LangFlow releases: a rolling upgrade and rollback under load, a release that cannot start, an offline upgrade and its rollback.
# Takes an hour, so not part of `make test`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.22.0/24
  playbooks:
    destroy: destroy.yml
scenario:
  name: upgrade
  test_sequence:
    - destroy
    - create
    - side_effect steps/deploy_old.yml
    - converge
    - verify
    - side_effect steps/roll.yml
    - verify
    - side_effect steps/failing.yml
    - verify
    - side_effect steps/forward.yml
    - verify
    - side_effect steps/again.yml
    - side_effect steps/back.yml
    - verify
    - destroy
verifier:
  directory: tests
