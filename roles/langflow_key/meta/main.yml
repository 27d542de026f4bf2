---
galaxy_info:
  role_name: langflow_key
  author: langflow-ha
  description: Re-encrypts LangFlow's stored data with a new secret key
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
