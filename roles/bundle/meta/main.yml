---
galaxy_info:
  role_name: bundle
  author: langflow-ha
  description: Builds a signed archive for deploying an air-gapped site
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
