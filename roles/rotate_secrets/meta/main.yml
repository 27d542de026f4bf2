---
galaxy_info:
  role_name: rotate_secrets
  author: langflow-ha
  description: Validates and completes a secret rotation
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
