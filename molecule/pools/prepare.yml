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

    - name: Build oauth2-proxy
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only=sso]
      changed_when: true

    - name: Start the OIDC provider and turn on single sign-on
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/../shared/lib/lab_oidc.py", molecule-pools]
      changed_when: true
