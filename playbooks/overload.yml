---
# Installs or removes the receiver of overload alerts (overload_enabled): docs/overload.md. It runs on the controller, which has
# the inventory, the vault password and the keys. This way no node needs privileged access to its peers.
#   ansible-playbook -i inventories/mysite playbooks/overload.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Overload: configure the alert receiver that adds a spare node"
  hosts: localhost
  connection: local
  gather_facts: false
  become: true
  roles:
    - role: overload
