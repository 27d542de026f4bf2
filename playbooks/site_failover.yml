---
# Makes the inventory's site the writer after the other site is lost: docs/sites.md.
#   ansible-playbook -i inventories/south playbooks/site_failover.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Take over from the lost site
  hosts: localhost
  gather_facts: false
  roles:
    - {role: site_change, site_change_action: failover}
