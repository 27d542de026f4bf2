---
# Day-two operations under load, which clients must not notice: settings, certificates, secrets, maintenance, switchovers, packages,
# flows and nodes. The client impact is written to .lab/molecule-daytwo-noticed.md, as a table for docs/benchmarks.md.
# Takes about 90 minutes on two idle cores, so not part of `make test`: `make molecule S=daytwo`.
# Select operations by a regular expression on their names: `OPERATIONS='flows|switchover' make molecule S=daytwo`.
# The flow operations build on each other, and the node removal needs the addition before it: `OPERATIONS='one more|that node'`.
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
    - destroy
