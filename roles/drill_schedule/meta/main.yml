---
galaxy_info:
  role_name: drill_schedule
  author: langflow-ha
  description: Runs a low-risk drill every month in a maintenance window
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
