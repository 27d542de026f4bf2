---
# verify_data.yml checks this data after the upgrade.
- name: Store data before the upgrade
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  tasks:
    - name: Store a flow, a file, a credential, an API key, a message and a knowledge base
      ansible.builtin.command:
        argv: "{{ pytest + [playbook_dir ~ '/../tests/store_data.py'] }}"
      changed_when: true

    - name: Find the primary
      ansible.builtin.command:
        argv: [langflow-ha, status, "--inventory={{ inventory }}", --json]
      register: cluster
      changed_when: false
      failed_when: cluster.rc not in [0, 1]

    # Twice, because the first start may join a backup that began before the data was stored.
    - name: Back up the database and the files with the earlier kit
      ansible.builtin.command:
        argv:
          - ansible
          - "--inventory={{ inventory }}"
          - "{{ (cluster.stdout | from_json).summary.postgresql_primaries | first }}"
          - --become
          - --args=systemctl start langflow-ha-backup-run@{{ item }}.service
      loop: [full, files, full, files]
      changed_when: true

    - name: Record the time for restore_old_backup.yml
      ansible.builtin.copy:
        content: "{{ now(utc=true, fmt='%Y-%m-%d %H:%M:%S') }}+00:00"
        dest: "{{ lab_directory }}/backed-up-at"
        mode: "0644"
