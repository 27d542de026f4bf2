---
# A repeated upgrade must change nothing.
- name: Repeat the upgrade
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../../shared/vars/operator.yml]
  tasks:
    - name: Set the LangFlow version in the inventory
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.13.0\n"
        dest: "{{ version_file }}"
        mode: "0644"

    - name: Check that upgrade.yml changes nothing
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/upgrade.yml'] }}"
      register: again
      changed_when: again.stdout is search('changed=[1-9]')
      failed_when: again.rc != 0 or again.stdout is search('changed=[1-9]')
