---
# New settings and new secrets under load. Each restarts services node by node, which clients must not notice.
# The client impact is written to .lab/molecule-settings-noticed.md. Not part of `make test`: `make molecule S=settings`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.37.0/24
scenario:
  name: settings
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../shared/operate.yml
    - side_effect ../shared/check_running.yml
    - verify
    - verify tests
    - destroy
