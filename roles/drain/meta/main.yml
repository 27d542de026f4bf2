---
galaxy_info:
  role_name: drain
  author: langflow-ha
  description: Lets LangFlow's executing runs finish before a planned stop
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
