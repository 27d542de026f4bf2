---
# Run in a quiet hour before upgrade.yml. Installs a release beside the running one and validates the flows with it.
# Nothing is restarted: docs/flow-report.md
#   ansible-playbook -i inventories/mysite playbooks/upgrade_prepare.yml -e langflow_version=1.13.1 -e flows_repository=/srv/flows
- name: "1. Install the new release beside the running one"
  hosts: langflow
  become: true
  # The installation uses one CPU for minutes. The other nodes serve meanwhile.
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Validate the LangFlow settings
      ansible.builtin.include_role:
        name: langflow
        tasks_from: check

    - name: Install the new LangFlow release
      ansible.builtin.include_role:
        name: langflow
        tasks_from: install

- name: Check whether this is a standby site
  ansible.builtin.import_playbook: _check_standby.yml

- name: "2. Validate the stored flows with the new release"
  hosts: langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # A standby site has no primary to connect to, and the same flows as the writing site.
    - name: Report on the stored flows
      ansible.builtin.include_role:
        name: flow_report
      when: not __at_standby

- name: "3. Validate the flows in Git with the new release"
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    - name: Validate the flows on the first node
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: old_flows
      when: >-
        flows_repository | default('') | length > 0 and not ansible_check_mode and inventory_hostname == ansible_play_hosts | first
