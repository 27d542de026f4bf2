---
# The canary ends once all nodes run the same version. Included by upgrade.yml and upgrade_undo.yml.
- name: Give the node a full share of traffic
  ansible.builtin.include_role:
    name: canary
    tasks_from: lift
  when: not (__upgrade_failed or __upgrade_lost or ansible_check_mode)
