---
# Reports all problems before a deployment. Changes nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: preflight_inventory.yml

# No any_errors_fatal: it would end the play at the first unreachable node, before the evaluation, which fails all hosts.
- name: Run the preflight checks of the nodes
  hosts: cluster
  gather_facts: false
  become: true
  roles:
    - role: preflight
