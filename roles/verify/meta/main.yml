---
galaxy_info:
  role_name: verify
  author: langflow-ha
  description: Verifies that the deployed cluster serves requests through the VIP
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
