---
galaxy_info:
  role_name: background_runs
  author: LangFlow HA contributors
  description: Closes background runs that were queued in a LangFlow process that has ended.
  license: MIT
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie, bookworm]
dependencies: []
