---
- name: Validate the inventory
  preflight_inventory:
    skip: "{{ preflight_skip }}"
