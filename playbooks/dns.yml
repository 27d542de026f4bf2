---
# Points the public name at the healthy sites, from the hosts in the group dns: docs/playbooks/dns.md.
#   ansible-playbook -i inventories/mysite playbooks/dns.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "DNS: check the inventory"
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Require a host in the group dns
      ansible.builtin.assert:
        that: groups['dns'] | default([]) | length > 0
        fail_msg: The group dns is empty. Add cluster nodes or the witness to it (docs/playbooks/dns.md).
        quiet: true

# One host at a time, so that a faulty change leaves the other name servers running.
- name: "DNS: configure health-checked DNS"
  hosts: dns
  become: true
  gather_facts: false
  serial: 1
  roles:
    - role: dns_failover
  tasks:
    - name: Remove the programs of an earlier release
      ansible.builtin.include_role:
        name: node_code
        tasks_from: retire
