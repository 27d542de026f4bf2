---
galaxy_info:
  role_name: node_code
  author: langflow-ha
  description: Installs the kit's programs on a node
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
