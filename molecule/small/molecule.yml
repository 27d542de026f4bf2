---
# The scenario of `make test`: two nodes with a balancer and LangFlow, and one with the data and the monitoring.
# A user uploads a document in Chromium. After the loss of the VIP's owner, she asks about it, and a colleague edits a project that uses it.
# It has no quorum, drill, rolling restart or idempotence check. `cluster` has them, but takes too long for CI on slow cores.
ansible:
  env:
    LAB_OPTIONS: --topology small --subnet 198.18.37.0/24
scenario:
  name: small
  test_sequence:
    - destroy
    - create
    - converge
    - verify
    # Last, because a node stays off.
    - verify tests
    - destroy
