---
- name: Add the standby site
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Deploy the standby site
      ansible.builtin.command:
        argv: [ansible-playbook, "--inventory={{ inventory }}-south", "{{ project }}/playbooks/site.yml"]
      changed_when: true

    - name: Check that a second run would change nothing in LangFlow's roles
      ansible.builtin.command:
        argv: [ansible-playbook, "--inventory={{ inventory }}-south", --check, --tags=langflow, "{{ project }}/playbooks/site.yml"]
      register: again
      changed_when: false
      failed_when: again.rc != 0 or again.stdout is search('changed=[1-9]')
