---
# Rotates LangFlow's secret key, with downtime on all nodes: docs/secrets.md. --check runs the pre-checks. If interrupted, run it again.
#   langflow-ha secrets rotate langflow-secret-key --inventory inventories/mysite
#   ansible-playbook -i inventories/mysite playbooks/rotate_langflow_key.yml -e langflow_key_script=/path/to/migrate_secret_key.py
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    standby_refusal: >-
      Only the writing site can re-encrypt the database. Run `{{ __at_peer }}/rotate_langflow_key.yml`, then site.yml here.

- name: "1. Run the rotation pre-checks"
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    # A stopped LangFlow is no blocker: this playbook stops it anyway, and an interrupted run leaves it stopped.
    __because: "{{ (__cluster_status.stdout | from_json).verdict.because | reject('search', 'no LangFlow that is ready') }}"
  pre_tasks:
    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: rotate_secrets
      vars:
        rotate_secrets_elsewhere: "{{ rotate_secrets_former | difference(['secret_langflow_secret_key_former']) }}"
        rotate_secrets_status:
          verdict:
            can_fail_over: "{{ __because | length == 0 }}"
            because: "{{ __because }}"

- name: "2. Test the key rotation while LangFlow serves"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  vars: &wanted
    langflow_secret_key: "{{ secret_langflow_secret_key }}"
  tasks:
    - name: Skip a site without a previous key
      ansible.builtin.meta: end_play
      when: langflow_key_former_secret_key | length == 0

    - name: Validate the LangFlow settings and version
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control:
        loop_var: part

    - name: Find out which key encrypts the database
      ansible.builtin.include_role:
        name: langflow_key

    - name: Group the nodes for the key rotation
      ansible.builtin.group_by:
        key: langflow_key_changes
      changed_when: false
      when: not ansible_check_mode

- name: "3. Stop LangFlow on all nodes, also across reboots"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop
      vars:
        langflow_keep_stopped: true
        langflow_tenant_units: []
      when: __langflow_key_state.key | length > 0

- name: "4. Re-encrypt the database with the new key"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Re-encrypt LangFlow's stored secrets
      ansible.builtin.include_role:
        name: langflow_key
        tasks_from: change
      when: __langflow_key_state.key == 'former'

    - name: Re-encrypt LangFlow's stored runs
      ansible.builtin.include_role:
        name: langflow_key
        tasks_from: runs
      when: __langflow_key_state.key == 'wanted'

- name: "5. Start LangFlow with the key that matches the database"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  vars: *wanted
  tasks:
    - name: Start LangFlow with the new key
      ansible.builtin.include_role:
        name: langflow
      when: __langflow_key_state.key == 'wanted'

    # Also after an interrupted run, which leaves LangFlow stopped.
    - name: Start LangFlow with the previous key
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start
      when: __langflow_key_state.key != 'wanted'

- name: "6. Verify that the new key decrypts all data"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Decrypt the stored secrets with the new key
      ansible.builtin.include_role:
        name: langflow_key
        tasks_from: prove

- name: "7. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "8a. Remove the previous key from the saved LangFlow settings"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Delete the saved settings of other LangFlow releases
      ansible.builtin.include_role:
        name: langflow
        tasks_from: retire

- name: "8b. Remove the previous key from the vault"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Delete the previous key from the vault
      ansible.builtin.include_role:
        name: rotate_secrets
        tasks_from: forget

- name: "9. Update the configuration backup with the new vault"
  hosts: postgresql:database_clients
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup

- name: "10. Record the key for runs with tags"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Record the deployed key
      ansible.builtin.include_role:
        name: shared_settings
        tasks_from: update
      vars:
        shared_settings_deployed: secret key of LangFlow
      when: groups['langflow_key_changes'] | default([]) | length > 0

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site.yml
    other_site_reason: >-
      The standby site cannot take over until it has the secret key that now encrypts the database.
