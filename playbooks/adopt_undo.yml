---
# Gives the cluster back what it had before an adoption. Its secret key of then belongs into the vault first: docs/adopt.md.
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Ask"
  hosts: langflow[0]
  gather_facts: false
  tasks:
    - name: Ask
      ansible.builtin.include_role:
        name: adopt
        tasks_from: undo

- name: "2. Look whether there is what it had"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Look
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchangeable
      vars:
        postgresql_exchange: "{{ __adopt_undo }}"

- name: "3. LangFlow stops on all nodes"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop

- name: "4. The databases change places"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Exchange
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: exchange
      vars:
        postgresql_exchange: "{{ __adopt_undo }}"

- name: "5. LangFlow starts"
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

- name: "6. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
