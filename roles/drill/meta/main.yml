---
galaxy_info:
  role_name: drill
  author: langflow-ha
  description: Runs drills from the controller and reports the results
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
