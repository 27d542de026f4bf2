---
# Makes the inventory's site a standby again, and keeps what only it has: docs/sites.md.
#   ansible-playbook -i inventories/north playbooks/site_rejoin.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Follow the writing site
  hosts: localhost
  gather_facts: false
  roles:
    - {role: site_change, site_change_action: rejoin}
