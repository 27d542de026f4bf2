---
galaxy_info:
  role_name: maintenance
  author: langflow-ha
  description: Decides whether a node can enter maintenance, and sets the state in its health agent
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
