---
- name: Check the Valkey members, password and Debian release
  ansible.builtin.assert:
    that:
      - valkey_members | selectattr('name', 'equalto', valkey_node_name)
        | selectattr('address', 'equalto', valkey_address) | length == 1
      - valkey_password is match('^[A-Za-z0-9._~-]{16,}$')
      - valkey_min_replicas_to_write | int < valkey_members | length
      - ansible_facts['distribution_release'] in __valkey_flavours
    fail_msg: >-
      valkey: valkey_members ({{ valkey_members }}) must list this node ({{ valkey_node_name }}, {{ valkey_address }}) exactly once;
      valkey_password must have 16 or more characters, using only letters, digits and ._~- (it is written unquoted into configuration files);
      valkey_min_replicas_to_write ({{ valkey_min_replicas_to_write }}) must be below the number of members; the Debian release
      ({{ ansible_facts['distribution_release'] }}) must be one of {{ __valkey_flavours.keys() | list }}.
    quiet: true
