---
# etcd and Valkey grow from three members to five and shrink again, under the load of clients, of whom nobody may notice it. What they did
# notice is in .lab/molecule-members-noticed.md afterwards. Not part of `make test`: `make molecule S=members`.
# Apart from `daytwo`, and without monitoring: five nodes with all parts of the kit fill two cores, and pages are late whatever is done to them.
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
