---
# A node is added and removed, and a lost one is replaced, under load, which clients must not notice.
# `OPERATIONS=replace_node make molecule S=nodes` runs only the replacement.
# The client impact is written to .lab/molecule-nodes-noticed.md. Not part of `make test`: `make molecule S=nodes`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.38.0/24
scenario:
  name: nodes
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../shared/operate.yml
    - side_effect ../shared/check_running.yml
    - verify
    - destroy
