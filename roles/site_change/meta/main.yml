---
galaxy_info:
  role_name: site_change
  author: langflow-ha
  description: Switches over, fails over or rejoins one of two sites
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
