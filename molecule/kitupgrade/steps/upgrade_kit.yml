---
# The steps of docs/upgrade-notes.md. No request may fail, and every accepted run must finish once.
# tests/test_upgrade.py checks that at the end, so that one late request does not skip the checks of the stored data.
- name: Upgrade the lab to the current kit
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  tasks:
    # The upgrade switches the primary over. The lab's longer check interval would add up to 1.5 s to the clients' wait.
    - name: Check the PostgreSQL standbys at the production interval
      ansible.builtin.copy:
        content: |
          backend_proxy_check_standby_interval_ms: 500
        dest: "{{ inventory }}/group_vars/all/standby_checks.yml"
        mode: "0644"

    - name: Run site.yml under load
      ansible.builtin.include_tasks: ../../shared/tasks/under_load.yml
      vars:
        work:
          name: "`site.yml` of a newer kit"
          first:
            - [langflow-ha, bundle, lock, "--inventory={{ inventory }}", --os=debian13]
            - [langflow-ha, bundle, build, "--inventory={{ inventory }}"]
            - "{{ playbook + [project ~ '/playbooks/site.yml', '--check', '--diff'] }}"
          run: [site.yml]
          verdict_file: "{{ lab_directory }}/upgrade.json"
