---
# The names are passed on a command line.
- name: Validate the package names
  ansible.builtin.assert:
    that: update_packages_only | as_list | reject('match', '^[a-z0-9][a-z0-9+.:-]+$') | length == 0
    fail_msg: >-
      update_packages_only is {{ update_packages_only | to_json }}: give a list of package names without versions, as in
      -e '{"update_packages_only": ["haproxy"]}'
    quiet: true
  run_once: true
