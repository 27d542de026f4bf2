---
# Full monitoring with logs and traces. Every alert fires in time and resolves, and the cluster recovers.
# One rule waits for an hour. `ALERT_GROUPS="warnings outages" make molecule S=alerts` leaves out the slow ones.
# The results are written to .lab/molecule-alerts-GROUP.md. Not part of `make test`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.28.0/24
scenario:
  name: alerts
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect drills.yml
    - destroy
