---
# The data tier on one Debian 13 node. LangFlow and balancers on two Debian 12 nodes, in active-standby mode.
# At the end, a second lab of one node becomes its staging copy.
ansible:
  env:
    LAB_OPTIONS: --topology tiers --subnet 198.18.21.0/24
scenario:
  name: tiers
  test_sequence:
    - destroy
    - create
    - check
    - converge
    - idempotence
    - side_effect ../shared/check_running.yml
    - side_effect ../shared/one_node.yml
    # No drills: with one database node a failover is impossible, and a drill refuses such a cluster.
    - side_effect ../shared/adopt.yml
    - verify
    - side_effect ../shared/adopt_undo.yml
    - side_effect ../shared/adopt_postgresql.yml
    - verify
    - side_effect ../shared/adopt_postgresql_undo.yml
    - verify tests
    - destroy
