---
- name: Add a tenant to both sites
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Add the tenant and longer probe intervals to both inventories
      ansible.builtin.copy:
        src: "{{ item.0 }}"
        dest: "{{ item.1 }}/group_vars/all/"
        mode: "0644"
      loop: "{{ ['vars/tenants.yml', '../shared/vars/two_sites.yml'] | product([inventory, inventory ~ '-south']) }}"

    - name: Create the tenant's secrets
      ansible.builtin.command:
        argv: [langflow-ha, secrets, init, -i, "{{ inventory }}"]
      changed_when: true

    - name: Delay the link between the sites
      ansible.builtin.command:
        argv: [langflow-ha, lab, delay, "50", --name, "{{ inventory | dirname | basename }}"]
      changed_when: true
