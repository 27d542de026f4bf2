---
- name: Turn on pools, the gateway and the sandbox
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Add the groups and settings to the lab's inventory
      ansible.builtin.copy:
        src: "vars/{{ item.key }}"
        dest: "{{ playbook_dir }}/../../.lab/molecule-pools/inventory/{{ item.value }}"
        mode: "0644"
      loop: "{{ {'groups.yml': 'pools.yml', 'settings.yml': 'group_vars/all/settings.yml'} | dict2items }}"
