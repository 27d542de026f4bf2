---
# Full monitoring with logs and traces. The alerts for outages fire in time and resolve, and the cluster recovers.
# The results are written to .lab/molecule-outagealerts-noticed.md. Not part of `make test`: `make molecule S=outagealerts`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.52.0/24
    TELEMETRY: logs traces
    ALERT_GROUP: outages
  playbooks:
    prepare: ../shared/monitoring.yml
scenario:
  name: outagealerts
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect ../shared/alerts.yml
    - destroy
