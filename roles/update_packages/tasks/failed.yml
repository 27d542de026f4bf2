---
- name: Report the failed package update, the node's state and the fix
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }}: {{ __update_packages_reason }}. {{ __update_packages_end_out if __update_packages_away else __update_packages_end_back }}
