---
galaxy_info:
  role_name: shared_settings
  author: langflow-ha
  description: Refuses a run of some components after a change that affects others too
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
