---
galaxy_info:
  role_name: flows_schedule
  author: langflow-ha
  description: Compares LangFlow's flows with Git on a schedule
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
