---
# Restores one tenant while the rest of the site keeps serving: docs/backup.md. --check only shows the plan. Asks for confirmation.
#   ansible-playbook -i inventories/mysite playbooks/restore_tenant.yml -e tenant=acme -e restore_type=time -e '{"restore_target": "…"}'
- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: Such a site has no tenants.
    standby_refusal: Its data is a copy of the writing site's. Run `{{ __at_peer }}/restore_tenant.yml`.

- name: "1. Check that the nodes are reachable"
  ansible.builtin.import_playbook: _restore_check_hosts.yml

- name: "2. Choose the tenant"
  hosts: postgresql:langflow
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Limit the restore to the tenant
      ansible.builtin.include_role:
        name: restore
        tasks_from: choose_tenant

- name: "3. Plan the restore"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  roles:
    - role: restore

- name: "4. Restore the tenant's databases beside the running ones"
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stage the tenant's databases
      ansible.builtin.include_role:
        name: restore
        tasks_from: stage
      when: restore_what in ['database', 'all'] and not ansible_check_mode

    - name: Keep the backup's unfinished runs from starting again
      ansible.builtin.include_role:
        name: restore
        tasks_from: runs
      when: restore_what in ['database', 'all'] and not ansible_check_mode

- name: "5. Stop the tenant"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop the tenant
      ansible.builtin.include_role:
        name: tenant
        tasks_from: stop
      vars:
        tenant_name: "{{ __restore_tenant }}"
      when: restore_what in ['database', 'all'] and not ansible_check_mode

- name: "6. Replace the tenant's data"
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Replace the tenant's data and tolerate a failure
      when: not ansible_check_mode
      block:
        - name: Read the revoked accounts, API keys and logins from the database
          ansible.builtin.include_role:
            name: restore
            tasks_from: read_access
          when: restore_what in ['database', 'all']

        - name: Keep revoked access from coming back
          ansible.builtin.include_role:
            name: restore
            tasks_from: carry_access
          when: restore_what in ['database', 'all']

        - name: Swap in the tenant's databases
          ansible.builtin.include_role:
            name: restore
            tasks_from: swap_tenant
          when: restore_what in ['database', 'all']

        - name: Restore the tenant's files
          ansible.builtin.include_role:
            name: restore
            tasks_from: files
          when: restore_what in ['files', 'all']

        - name: Restore the tenant's flow
          ansible.builtin.include_role:
            name: restore
            tasks_from: flow
          when: restore_what == 'flow'
      rescue:
        # The swap is atomic, so the tenant can start after any failure.
        - name: Record the failed step for the final report
          ansible.builtin.set_fact:
            __restore_failed: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg | default(''), true) }}"

- name: "7. Start the tenant"
  hosts: langflow
  become: true
  tasks:
    - name: Start the tenant
      ansible.builtin.include_role:
        name: tenant
        tasks_from: start
      vars:
        tenant_name: "{{ __restore_tenant }}"
      when: restore_what in ['database', 'all'] and not ansible_check_mode

- name: "8. Report the missing files of the restored tenant"
  hosts: restorer_true
  become: true
  gather_facts: false
  tasks:
    - name: Report the failed step
      ansible.builtin.fail:
        msg: >-
          The tenant's restore is incomplete{{ ': only its databases were restored' if __restore_swapped.rc | default(1) == 0 else '' }}.
          Fix this error and run the playbook again: {{ __restore_failed }}
      when: __restore_failed is defined

    - name: Name the tenant's rows whose files are missing
      ansible.builtin.include_role:
        name: restore
        tasks_from: missing
      when: restore_what != 'flow' and not ansible_check_mode
