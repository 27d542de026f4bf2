---
galaxy_info:
  role_name: unread
  author: langflow-ha
  description: Notifies a handler when a service's files have changed since it last loaded them
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
