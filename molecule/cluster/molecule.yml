---
# Three nodes that run every tier: a fresh deployment, an idempotence check, a rolling restart and drills.
# A user uploads a document in Chromium before the restart and the drills, and asks about it after them.
# Not part of `make test`: `make molecule S=cluster`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.20.0/24
scenario:
  name: cluster
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - side_effect other_system.yml
    - side_effect drills.yml
    # Runs once, after every step that could break something.
    - verify
    - verify tests
    - destroy
