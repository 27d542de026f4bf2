---
# A cluster deployed by an earlier kit moves to this one under load, with a Python package of its own, and restores its old backup.
# Not part of `make test`. It starts from release 0.1.0. `OLD_KIT=1900bd0e make molecule S=kitupgrade` starts from 0.2.0,
# and `OLD_KIT=b7c52819` from 0.3.0, with queued and lost runs. `OLD_KIT=95301390` has those too.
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
