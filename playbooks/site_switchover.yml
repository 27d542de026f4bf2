---
# Makes the inventory's site the writer, without losing anything: docs/sites.md.
#   ansible-playbook -i inventories/south playbooks/site_switchover.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Make this site the writer
  hosts: localhost
  gather_facts: false
  roles:
    - {role: site_change, site_change_action: switchover}
