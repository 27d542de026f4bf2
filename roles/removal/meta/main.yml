---
galaxy_info:
  role_name: removal
  author: langflow-ha
  description: Checks whether nodes can be removed from the cluster permanently, and stops their services
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
