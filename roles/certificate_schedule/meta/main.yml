---
galaxy_info:
  role_name: certificate_schedule
  author: langflow-ha
  description: Renews node certificates on a schedule
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
