---
# Takes a single-node LangFlow with SQLite over into the running cluster; --check looks, judges and says what would happen.
# docs/adopt.md. Up to 3 the cluster serves as before and the old instance runs; what fails then changes nothing.
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

# It starts with these secrets only when the old instance has stopped.
- name: "1a. See whether every node could start LangFlow afterwards"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Refuse settings that LangFlow could not start with
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control:
        loop_var: part

- name: "1b. Look at the old instance and at the cluster"
  hosts: langflow[0]
  become: true
  roles:
    - role: adopt

- name: "2a. Rehearse: an empty database beside the one in use"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks: &spare
    - name: Make the database
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: spare
      vars:
        postgresql_spare_database: "{{ __adopt_spare }}"

- name: "2b. Rehearse: convert a copy, while the old instance goes on"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Rehearse
      ansible.builtin.include_role:
        name: adopt
        tasks_from: rehearse
      when: not ansible_check_mode

- name: "3a. Move: the empty database again"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks: *spare

# The rehearsal may have taken an hour.
- name: "3b. Move: see whether every node still answers"
  hosts: langflow
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Reach
      ansible.builtin.ping:

- name: "3c. Move: stop the old instance, convert its last copy"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Move
      ansible.builtin.include_role:
        name: adopt
        tasks_from: move
      when: not ansible_check_mode

- name: "4a. Change over: LangFlow stops on all nodes"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop

- name: "4b. Change over: the databases change places"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Exchange
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchange
      vars:
        postgresql_exchange: "{{ __adopt_exchange }}"

- name: "4c. Change over: LangFlow starts, with the old instance's key"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
      when: not ansible_check_mode

    # It signs for the users of runs with LangFlow's key.
    - name: Give the key to the keeper of background runs
      ansible.builtin.include_role:
        name: background_runs
      when: not ansible_check_mode

- name: "5. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "6. Remove the copies"
  hosts: langflow[0]
  become: true
  tasks:
    - name: Clean
      ansible.builtin.include_role:
        name: adopt
        tasks_from: clean
