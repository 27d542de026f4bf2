---
- name: Add the standby site
  hosts: localhost
  gather_facts: false
  vars_files: [vars/operator.yml]
  tasks:
    - name: Deploy the standby site
      ansible.builtin.command:
        argv: [ansible-playbook, "--inventory={{ inventory }}-south", "{{ project }}/playbooks/site.yml"]
      changed_when: true
