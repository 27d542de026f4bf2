---
# Parameter: __upgrade_rolls. A node that is not serving goes before any serving node is drained. Otherwise a site with two nodes would have none
# left.
- name: Schedule nodes that an interrupted run left out of service first
  ansible.builtin.group_by:
    key: upgrade_roll_out
  changed_when: false
  when: __upgrade_rolls | bool and __upgrade_out | bool and inventory_hostname in __upgrade_others
