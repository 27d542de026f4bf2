---
# All that watches, with logs and traces: what it costs at rest, and whether every alert is told in its time, and its end.
# Nearly two hours, most of it the patience of the rules, so `make test` does not call it: `make molecule S=alerts`.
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
