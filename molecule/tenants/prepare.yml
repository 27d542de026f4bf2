---
- name: Add the tenants
  hosts: localhost
  gather_facts: false
  vars:
    lab_inventory: "{{ playbook_dir }}/../../.lab/molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}/inventory"
  tasks:
    - name: Add the tenants to the lab's inventory
      ansible.builtin.copy:
        src: vars/tenants.yml
        dest: "{{ lab_inventory }}/group_vars/all/tenants.yml"
        mode: "0644"

    - name: Create the tenants' secrets
      ansible.builtin.command:
        argv: [langflow-ha, secrets, init, -i, "{{ lab_inventory }}"]
      changed_when: true
