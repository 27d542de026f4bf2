---
galaxy_info:
  role_name: flow_report
  author: langflow-ha
  description: Validates the stored flows with another LangFlow release
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
