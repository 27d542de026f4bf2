---
# Routine operations under load, which clients must not notice: certificates, maintenance, switchovers, packages, flows,
# new settings and new secrets. Last, the tests check that settings and certificate files take effect.
# Select operations by a regular expression on their names: `OPERATIONS='flows|switchover' make molecule S=daytwo`.
# The flow operations build on each other.
# The client impact is written to .lab/molecule-daytwo-noticed.md. Not part of `make test`: `make molecule S=daytwo`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.27.0/24
scenario:
  name: daytwo
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../shared/operate.yml
    - side_effect ../shared/check_running.yml
    - verify
    - verify tests
    - destroy
