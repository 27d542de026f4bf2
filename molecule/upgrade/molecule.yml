---
# Rolling upgrades between two real LangFlow releases under load, with a rollback and canaries. `offlineupgrade` tests a release with migrations.
# Not part of `make test`: `make molecule S=upgrade`.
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
    - destroy
verifier:
  directory: tests
