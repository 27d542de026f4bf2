---
# Returns the cluster to its state before an adoption. Put the previous secret key back into the vault first: docs/adopt.md.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: Such a site has no adoption to undo.
    standby_refusal: >-
      Its database is read-only. Run `{{ __at_peer }}/adopt_undo.yml`, then site.yml here.

- name: "1. Confirm the rollback of the adoption"
  hosts: langflow[0]
  gather_facts: false
  tasks:
    - name: Prompt for confirmation
      ansible.builtin.include_role:
        name: adopt
        tasks_from: undo

- name: "2. Check that the pre-adoption database exists"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Check that the databases can be swapped
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchangeable
      vars:
        postgresql_exchange: "{{ __adopt_undo }}"

- name: "3. Stop LangFlow on all nodes"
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

- name: "4. Swap the databases"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Swap in the pre-adoption database
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchange
      vars:
        postgresql_exchange: "{{ __adopt_undo }}"

- name: "5. Start LangFlow on all nodes"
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

- name: "6. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site.yml
    other_site_reason: >-
      The standby site cannot take over until it has the secret key that now encrypts the database.
