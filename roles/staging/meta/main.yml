---
galaxy_info:
  role_name: staging
  author: langflow-ha
  description: Replaces a test site's data with another site's newest backup
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
dependencies: []
