---
galaxy_info:
  role_name: active_balancer
  author: langflow-ha
  description: Moves traffic between the balancers behind an external load balancer
  license: Apache-2.0
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
dependencies: []
