---
galaxy_info:
  role_name: tls
  author: langflow-ha
  description: Node certificates signed by the site's CA, and the edge certificate
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
