---
galaxy_info:
  role_name: backup
  author: langflow-ha
  description: Backups of the database, files, flows and configuration, with restore and restore tests
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
dependencies: []
