---
# The alerts that warn before an outage fire in time and resolve. `outagealerts` and `slowalerts` test the others.
# The results are written to .lab/molecule-alerts-noticed.md. Not part of `make test`: `make molecule S=alerts`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.28.0/24
    TELEMETRY: logs
    ALERT_GROUP: warnings
  playbooks:
    prepare: ../shared/monitoring.yml
scenario:
  name: alerts
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect ../shared/alerts.yml
    - destroy
