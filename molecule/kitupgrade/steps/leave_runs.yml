---
# verify_data.yml checks these runs after the upgrade.
- name: Leave queued and lost runs before the upgrade
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  tasks:
    - name: Queue a background run and a webhook, and kill LangFlow under a third run
      ansible.builtin.command:
        argv: "{{ pytest + [playbook_dir ~ '/../tests/left_runs.py', '-k', 'before_the_upgrade'] }}"
      changed_when: true
