---
# Leaders go last, so that each leader role moves only once, to a node that is already updated.
- name: Group the nodes by update order
  ansible.builtin.group_by:
    key: update_packages_{{ __update_packages_turn }}
  changed_when: false
  when: __update_packages_turn | length > 0
