---
galaxy_info:
  role_name: confirm
  author: langflow-ha
  description: Requires the site name as confirmation of an operation
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
