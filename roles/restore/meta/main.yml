---
galaxy_info:
  role_name: restore
  author: langflow-ha
  description: Restores the database, the files or a flow from the site's backups, and runs restore tests
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
dependencies: []
