---
- name: Start both sites with an older LangFlow
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Set the older version and longer probe intervals in both inventories
      ansible.builtin.copy:
        src: "{{ item.0 }}"
        dest: "{{ item.1 }}/group_vars/all/"
        mode: "0644"
      loop: "{{ ['vars/version.yml', '../shared/vars/two_sites.yml'] | product([inventory, inventory ~ '-south']) }}"

    - name: Build the older bundle
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only, langflow, -i, "{{ inventory }}"]
      changed_when: true
