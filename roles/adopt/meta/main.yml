---
galaxy_info:
  role_name: adopt
  author: langflow-ha
  description: Migrates a single-node LangFlow into the cluster
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
