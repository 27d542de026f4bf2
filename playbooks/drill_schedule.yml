---
# Installs or removes a monthly drill (drill_schedule_enabled). It runs on the controller, which has the inventory and the keys
# and stays up to revert a fault. This way no node needs privileged access to its peers.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Schedule: configure a harmless monthly drill in a maintenance window"
  hosts: localhost
  connection: local
  gather_facts: false
  become: true
  roles:
    - role: drill_schedule
