---
# Also in check mode, because every later task needs the address. The checks of the nodes report an unreachable node.
- name: Find the node's cluster address
  preflight_address:
    name: "{{ preflight_host_name }}"
    vips: "{{ preflight_virtual_addresses }}"
    directory: "{{ preflight_inventory_directory }}"
  check_mode: false
  ignore_unreachable: true
