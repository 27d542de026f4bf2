---
galaxy_info:
  role_name: canary
  author: langflow-ha
  description: Sets the traffic share of a canary node and compares it with the other nodes
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
