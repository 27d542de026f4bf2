---
galaxy_info:
  role_name: upgrade
  author: langflow-ha
  description: Plans a LangFlow upgrade and records what a rollback needs
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
