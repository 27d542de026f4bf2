---
# Rolling back the migrations needs a restore. Data written since the upgrade is lost, as intended.
- name: Roll back the offline upgrade
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../../shared/vars/operator.yml]
  tasks:
    - name: Set the LangFlow version in the inventory
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.12.8\n"
        dest: "{{ version_file }}"
        mode: "0644"

    - name: Undo the upgrade
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/upgrade_undo.yml'] }}"
      changed_when: true
