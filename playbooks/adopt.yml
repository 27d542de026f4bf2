---
# Migrates a single-node LangFlow into the running cluster: docs/adopt.md. --check validates and shows the plan.
# Until step 3, the cluster and the old instance keep serving, and a failure changes nothing.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: An adoption creates and renames databases, which the login may not do.
    standby_refusal: >-
      Its database is read-only. Run `{{ __at_peer }}/adopt.yml`, then site.yml here.

# Check now, because LangFlow first starts with these secrets after the old instance has stopped.
- name: "1a. Check that every node could start LangFlow afterwards"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Validate the LangFlow settings and version
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control:
        loop_var: part

- name: "1b. Inspect the old instance and the cluster"
  hosts: langflow[0]
  become: true
  roles:
    - role: adopt

- name: "2a. Rehearse: create an empty database beside the live one"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks: &spare
    - name: Create the empty adoption database
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: spare
      vars:
        postgresql_spare_database: "{{ __adopt_spare }}"

- name: "2b. Rehearse: convert a copy while the old instance runs"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Convert a copy of the old instance's data
      ansible.builtin.include_role:
        name: adopt
        tasks_from: rehearse
      when: not ansible_check_mode

- name: "3a. Migrate: recreate the empty database"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks: *spare

# The rehearsal may have taken an hour.
- name: "3b. Migrate: check that every node still answers"
  hosts: langflow
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Ping the LangFlow node
      ansible.builtin.ping:

- name: "3c. Migrate: stop the old instance and convert the final copy"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Migrate the old instance's data
      ansible.builtin.include_role:
        name: adopt
        tasks_from: move
      when: not ansible_check_mode

- name: "4a. Cut over: stop LangFlow on all nodes"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop
      vars:
        langflow_tenant_units: []

- name: "4b. Cut over: swap the databases"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Swap in the adopted database
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchange
      vars:
        postgresql_exchange: "{{ __adopt_exchange }}"

- name: "4c. Cut over: start LangFlow with the old instance's key"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
      when: not ansible_check_mode

    # The daemon uses LangFlow's key to sign tokens for the users who own the runs.
    - name: Give the secret key to the background runs daemon
      ansible.builtin.include_role:
        name: background_runs
      when: not ansible_check_mode

- name: "5. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "6. Remove the temporary copies"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Remove the copies of the old instance's data
      ansible.builtin.include_role:
        name: adopt
        tasks_from: clean

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site.yml
    other_site_reason: >-
      The standby site cannot take over until it has the secret key that now encrypts the database.
