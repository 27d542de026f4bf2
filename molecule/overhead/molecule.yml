---
# Full monitoring with logs and traces, and its overhead on idle nodes.
# Not part of `make test`: `make molecule S=overhead`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.54.0/24
    TELEMETRY: logs traces
  playbooks:
    prepare: ../shared/monitoring.yml
scenario:
  name: overhead
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect measure.yml
    - destroy
