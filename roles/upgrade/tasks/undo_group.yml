---
- name: Use the inventory's settings for the rollback
  ansible.builtin.set_fact:
    __upgrade_back_by: configure

- name: Group the nodes by rollback method and order
  ansible.builtin.group_by:
    key: "{{ item }}"
  loop: >-
    {{ ['upgrade_back', 'upgrade_restore'] if __upgrade_restores
       else ['upgrade_roll_last' if __upgrade_held.stdout | default('') | length > 0 else 'upgrade_roll_first'] }}
  changed_when: false
  when: __upgrade_restores or inventory_hostname in __upgrade_others
