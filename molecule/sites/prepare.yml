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

    - name: Set longer probe intervals for both sites
      ansible.builtin.copy:
        src: ../shared/vars/two_sites.yml
        dest: "{{ item }}/group_vars/all/pace.yml"
        mode: "0644"
      loop: ["{{ inventory }}", "{{ inventory }}-south"]
