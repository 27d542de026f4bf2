---
# Replaces this site's data with production's newest backup: docs/playbooks/staging_copy.md. --check only shows the plan. Asks for confirmation.
#   ansible-playbook -i inventories/staging playbooks/staging_copy.yml -e staging_source=inventories/mysite
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: A staging copy needs the kit's own PostgreSQL at both sites.
    standby_refusal: Its data is a copy of the writing site's. Run `{{ __at_peer }}/staging_copy.yml`.

- name: "1. Check that the nodes are reachable"
  ansible.builtin.import_playbook: _restore_check_hosts.yml

- name: "2. Load production's backup beside the running databases"
  hosts: postgresql
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: staging

- name: "3. Stop LangFlow on all nodes"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: restore
        tasks_from: stop_application
      when: not ansible_check_mode

- name: "4. Swap in the copied databases"
  hosts: postgresql
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Swap in the copied databases
      ansible.builtin.include_role:
        name: staging
        tasks_from: swap
      when: not ansible_check_mode

- name: "5. Start LangFlow on all nodes"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start
      when: not ansible_check_mode

    - name: Give LangFlow's administrators this site's passwords
      ansible.builtin.include_role:
        name: staging
        tasks_from: administrators
      when: not ansible_check_mode

- name: "6. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  when: not ansible_check_mode
