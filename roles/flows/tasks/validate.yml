---
- name: Check that the flows repository is set
  ansible.builtin.assert:
    that: flows_repository | length > 0
    fail_msg: "flows_repository is empty: set it to the Git work tree with the flows, as in -e flows_repository=/srv/flows."
    quiet: true
