---
galaxy_info:
  role_name: update_packages
  author: langflow-ha
  description: Shows which Debian packages would change on each node, asks for confirmation, and updates them
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
