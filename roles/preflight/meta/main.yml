---
galaxy_info:
  role_name: preflight
  author: langflow-ha
  description: Validates the inventory and the nodes before anything is changed
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
