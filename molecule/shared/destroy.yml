---
- name: Remove the lab machines
  hosts: localhost
  gather_facts: false
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Remove the lab
      ansible.builtin.command:
        argv: [langflow-ha, lab, down, --name, "molecule-{{ scenario }}"]
      changed_when: true
