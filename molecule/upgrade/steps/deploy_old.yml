---
# The lab's inventory sets the version, as on a real site. Every later step changes this file.
- name: Prepare the lab for an older LangFlow release
  hosts: localhost
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml]
  tasks:
    - name: Remove the previous client impact table
      ansible.builtin.file:
        path: "{{ noticed }}"
        state: absent

    - name: Set the older LangFlow version in the inventory
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.12.7\n"
        dest: "{{ version_file }}"
        mode: "0644"

    # 1.12.7 and 1.12.8 have the same migrations, so they can run together.
    - name: Create the lock file for 1.12.7, which the kit does not ship
      ansible.builtin.command:
        argv: [langflow-ha, bundle, lock, --version, "1.12.7", --before, "2026-11-29", --os, debian13]
      changed_when: true

    - name: Build the bundles
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only, langflow, --version, "{{ item }}"]
      loop: ["1.12.7", "1.12.8"]
      changed_when: true
