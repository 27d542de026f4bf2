---
# A cluster of the previous release moves to this kit under load, with queued and lost runs and a Python package of its own,
# and restores its old backup. Not part of `make test`: `make molecule S=kitupgrade`.
# Each step also runs by hand against an existing lab: LAB=demo ansible-playbook molecule/kitupgrade/steps/STEP.yml
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.35.0/24
    LAB: molecule-kitupgrade
scenario:
  name: kitupgrade
  test_sequence:
    - destroy
    - create
    - side_effect steps/deploy_old_kit.yml
    - side_effect steps/store_data.yml
    - side_effect steps/leave_runs.yml
    - side_effect steps/add_package.yml
    - side_effect steps/upgrade_kit.yml
    - side_effect steps/verify_data.yml
    - side_effect steps/restore_old_backup.yml
    - verify
    - destroy
verifier:
  directory: tests
