---
# Restores from a backup: docs/backup.md. --check only shows the plan. Asks for confirmation before it replaces anything.
#   ansible-playbook -i inventories/mysite playbooks/restore.yml -e restore_what=database -e restore_type=time -e "restore_target='…'"
- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    standby_refusal: >-
      Its data is a copy of the writing site's. Run `{{ __at_peer }}/restore.yml`. If that site is lost, run site_failover.yml here first.

- name: "1. Check that the nodes are reachable"
  ansible.builtin.import_playbook: _restore_check_hosts.yml

- name: "2. Plan the restore"
  hosts: postgresql:database_clients
  become: true
  any_errors_fatal: true
  roles:
    - role: restore

- name: "3. Database: restore beside the running database"
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the database into a staging directory
      ansible.builtin.include_role:
        name: restore
        tasks_from: stage
      when: restore_what in ['database', 'all'] and not ansible_check_mode

- name: "4. Database: swap in the restored database"
  ansible.builtin.import_playbook: _restore_swap.yml
  when: restore_what in ['database', 'all'] and not ansible_check_mode and not __external_database

- name: "4a. External database: load the dump"
  ansible.builtin.import_playbook: _restore_dump.yml
  when: restore_what in ['database', 'all'] and not ansible_check_mode

- name: "5. Restore files or a flow"
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the files
      ansible.builtin.include_role:
        name: restore
        tasks_from: files
      when: restore_what == 'files' and not ansible_check_mode

    - name: Name the rows whose files are missing
      ansible.builtin.include_role:
        name: restore
        tasks_from: missing
      when: restore_what != 'flow' and not ansible_check_mode and not __restore_without_files | default(false)

    - name: Report that the files were not restored
      ansible.builtin.fail:
        msg: >-
          The database was restored and LangFlow is running, but the files were not restored. Fix the error above and run this playbook again with
          restore_what=files. If the database was restored to a point in time, set restore_at to that time.
      when: __restore_without_files | default(false)

    - name: Restore the flow
      ansible.builtin.include_role:
        name: restore
        tasks_from: flow
      when: restore_what == 'flow' and not ansible_check_mode

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site_rejoin.yml
    other_site_reason: >-
      The standby site cannot take over until it has cloned the restored database. Its rejoin keeps the old one.
  when: restore_what | default('') in ['database', 'all']
