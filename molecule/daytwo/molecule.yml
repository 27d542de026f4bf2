---
# What an operator changes on a serving cluster, each under the load of clients, of whom nobody may notice it: settings, certificates, secrets,
# maintenance, switchovers, packages, flows, nodes. What they did notice is in .lab/molecule-daytwo-noticed.md afterwards, as a table for
# docs/benchmarks.md. About 90 minutes on two cores without other work, so not part of `make test`: `make molecule S=daytwo`.
# Some of them, by a regular expression of their names: `OPERATIONS='flows|switchover' make molecule S=daytwo`.
# Those of flows build on each other, and a removal on the addition before it: `OPERATIONS='one more|that node'`.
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
