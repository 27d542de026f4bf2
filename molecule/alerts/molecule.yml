---
# All that watches, with logs and traces: what it costs at rest, and whether every alert is told in its time, and its end.
# An hour and a half, most of it the patience of the rules, so `make test` does not call it: `make molecule S=alerts`.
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
    - side_effect drills.yml
    # After them: on slow processors it fails, which would leave the alerts untried.
    - side_effect cost.yml
    - destroy
