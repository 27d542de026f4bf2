---
# Needs store_data.yml from before the upgrade.
- name: Verify the lab after the upgrade
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  tasks:
    - name: Check the stored data on every node
      ansible.builtin.command:
        argv: "{{ pytest + [playbook_dir ~ '/../tests/test_data.py'] }}"
      changed_when: false

    - name: Check that the queued and lost runs finish once
      ansible.builtin.command:
        argv: "{{ pytest + [playbook_dir ~ '/../tests/left_runs.py', '-k', 'after_the_upgrade'] }}"
      changed_when: true

    - name: Check the model providers on every node
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/verify.yml'] }}"
      changed_when: false
