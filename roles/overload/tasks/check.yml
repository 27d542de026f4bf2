---
# Preflight checks the same site variables; these tasks also check the controller.
- name: Check whether the inventory is a directory
  ansible.builtin.stat:
    path: "{{ overload_inventory }}"
  register: __overload_inventory

- name: Validate the overload receiver settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ __overload_inventory.stat.isdir | default(false) }}"
      message: >-
        the inventory is "{{ overload_inventory }}": the receiver adds spare nodes in a separate file, so pass the inventory's directory, as in -i
        inventories/mysite
    - that: "{{ overload_spares | length > 0 }}"
      message: "the inventory's group spare is empty: add a prepared machine to it, with its ansible_host"
    - that: "{{ overload_url is match('https://[^/:]+:[0-9]+/overload$') }}"
      message: 'overload_url is "{{ overload_url }}": write it like https://controller.example.org:8790/overload'
    - that: "{{ overload_token | length >= 24 }}"
      message: "overload_token has {{ overload_token | length }} characters: put 24 or more into the vault (openssl rand -hex 24)"
  loop_control:
    label: "{{ item.message | regex_replace(' .*', '') }}"
