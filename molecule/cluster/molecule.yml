---
# Three nodes that run every tier: a fresh deployment, an idempotence check, drills and a restore.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.20.0/24
scenario:
  name: cluster
  test_sequence:
    - destroy
    - create
    - converge
    - idempotence
    - side_effect drills.yml
    # After the drills, because the restore restarts every LangFlow and the first flow after a restart is slow.
    - side_effect backup.yml
    # Runs once, after every step that could break something.
    - verify
    - destroy
