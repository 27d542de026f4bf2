---
galaxy_info:
  role_name: replacement
  author: langflow-ha
  description: Checks whether a blank machine can replace a lost node
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
