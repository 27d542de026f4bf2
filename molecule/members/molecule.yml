---
# etcd and Valkey grow from three members to five and shrink again under load, which clients must not notice.
# The client impact is written to .lab/molecule-members-noticed.md. Not part of `make test`: `make molecule S=members`.
# Separate from `daytwo` and without monitoring, because five nodes with all components saturate two cores and slow down page loads.
ansible:
  env:
    LAB_OPTIONS: --topology unwatched --subnet 198.18.29.0/24
scenario:
  name: members
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../shared/operate.yml
    - verify
    - destroy
