---
# A site behind the company's load balancer, on the company's PostgreSQL: a model flow, planned work and a node loss.
ansible:
  env:
    LAB_OPTIONS: --topology external --subnet 198.18.66.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: external
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
verifier:
  directory: tests
  options:
    s: true
