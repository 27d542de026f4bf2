---
- name: Configure the lab to deploy only the first site
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    # Ansible reads this file after main.yml. pair.yml removes it.
    - name: Hide the second site from the first site's inventory
      ansible.builtin.copy:
        content: |
          peer_inventory: ""
        dest: "{{ inventory }}/group_vars/all/unpaired.yml"
        mode: "0644"

- name: Configure the lab of two sites
  ansible.builtin.import_playbook: ../shared/two_sites.yml
