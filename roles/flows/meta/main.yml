---
galaxy_info:
  role_name: flows
  author: langflow-ha
  description: Deploys LangFlow flows from a commit of a Git repository
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
