---
# Full monitoring with logs and traces: measures the idle overhead and checks that every alert fires in time and resolves.
# Takes nearly two hours, mostly waiting for alert rules, so not part of `make test`: `make molecule S=alerts`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.28.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: alerts
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect watching.yml
    - destroy
