---
galaxy_info:
  role_name: switchover
  author: langflow-ha
  description: Checks whether a switchover is possible now, and finds the current leader
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
