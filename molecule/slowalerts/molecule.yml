---
# The slowest alerts fire in time and resolve. One rule waits for an hour, so a further split would save little.
# The results are written to .lab/molecule-slowalerts-noticed.md. Not part of `make test`: `make molecule S=slowalerts`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.53.0/24
    ALERT_GROUP: slow
  playbooks:
    prepare: ../shared/monitoring.yml
scenario:
  name: slowalerts
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect ../shared/alerts.yml
    - destroy
