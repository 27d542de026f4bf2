---
# An offline upgrade stops all nodes. A rolling upgrade takes the VIP owner last and skips nodes that are already upgraded.
- name: Group the nodes by upgrade method and order
  ansible.builtin.group_by:
    key: >-
      {{ 'upgrade_stop' if __upgrade_stops | bool
         else 'upgrade_roll_last' if __upgrade_held.stdout | default('') | length > 0 else 'upgrade_roll_first' }}
  changed_when: false
  when: __upgrade_stops | bool or inventory_hostname in __upgrade_others
