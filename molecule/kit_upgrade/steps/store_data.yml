---
# verify_data.yml checks this data after the upgrade.
- name: Store data before the upgrade
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  tasks:
    - name: Store a flow, a file, a credential, an API key and a message
      ansible.builtin.command:
        argv: "{{ pytest + [playbook_dir ~ '/../tests/store_data.py'] }}"
      changed_when: true
