---
# A lost node is replaced under load, which clients must not notice.
# The client impact is written to .lab/molecule-replacement-noticed.md. Not part of `make test`: `make molecule S=replacement`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.40.0/24
scenario:
  name: replacement
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../shared/operate.yml
    - side_effect ../shared/check_running.yml
    - verify
    - destroy
