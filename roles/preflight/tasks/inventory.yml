---
- name: Validate the inventory
  preflight_inventory:
    skip: "{{ preflight_skip }}"
    foreign: "{{ preflight_foreign_variables | as_list }}"
