---
galaxy_info:
  role_name: base
  author: langflow-ha
  description: Users, package sources, CA certificates, time synchronisation and kernel parameters for every node
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
