---
- name: Allow interpreters and a Node.js MCP server
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Add the scenario's settings to the inventory
      ansible.builtin.copy:
        src: "{{ playbook_dir }}/vars/settings.yml"
        dest: "{{ playbook_dir }}/../../.lab/molecule-starters/inventory/group_vars/all/settings.yml"
        mode: "0644"
