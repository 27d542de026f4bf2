---
# Gives LangFlow another key of its own, with a stop on all nodes: docs/secrets.md. --check says whether it can; interrupted, run it again.
#   langflow-ha secrets rotate langflow-secret-key --inventory inventories/mysite
#   ansible-playbook -i inventories/mysite playbooks/rotate_langflow_key.yml -e langflow_key_script=/path/to/migrate_secret_key.py
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Look and judge"
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    # LangFlow stops in any case, and an interrupted run has left it so.
    __because: "{{ (__cluster_status.stdout | from_json).verdict.because | reject('search', 'no LangFlow that is ready') }}"
  pre_tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: rotate_secrets
      vars:
        rotate_secrets_elsewhere: "{{ rotate_secrets_former | difference(['secret_langflow_secret_key_former']) }}"
        rotate_secrets_status:
          verdict:
            can_fail_over: "{{ __because | length == 0 }}"
            because: "{{ __because }}"

- name: "2. Try, while LangFlow serves"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  vars: &wanted
    langflow_secret_key: "{{ secret_langflow_secret_key }}"
  tasks:
    - name: Leave a site alone that has no former key
      ansible.builtin.meta: end_play
      when: langflow_key_former_secret_key | length == 0

    - name: Refuse settings that LangFlow could not start with
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control: &part
        loop_var: part

    - name: Ask the database which key it has
      ansible.builtin.include_role:
        name: langflow_key

    - name: Group the nodes that change
      ansible.builtin.group_by:
        key: langflow_key_changes
      changed_when: false
      when: not ansible_check_mode

- name: "3. LangFlow stops on all nodes, over a boot too"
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
      when: __langflow_key_state.key | length > 0

- name: "4. Encrypt with the new key"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Encrypt
      ansible.builtin.include_role:
        name: langflow_key
        tasks_from: change
      when: __langflow_key_state.key == 'former'

- name: "5. LangFlow starts with the key that the database has"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  vars: *wanted
  tasks:
    - name: Start it with the new key
      ansible.builtin.include_role:
        name: "{{ part }}"
      loop: [langflow, background_runs]
      loop_control: *part
      when: __langflow_key_state.key == 'wanted'

    # Also after a run that was interrupted: jobs that wait for LangFlow are in the way of another key.
    - name: Start it as it was
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start
      when: __langflow_key_state.key != 'wanted'

- name: "6. Prove that the new key opens everything"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prove
      ansible.builtin.include_role:
        name: langflow_key
        tasks_from: prove

- name: "7. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "8a. The former key ends: kept settings of LangFlow"
  hosts: langflow_key_changes
  become: true
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: langflow
        tasks_from: retire

- name: "8b. The former key ends: the vault"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Forget
      ansible.builtin.include_role:
        name: rotate_secrets
        tasks_from: forget

- name: "9. The saved configuration follows the vault"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup
