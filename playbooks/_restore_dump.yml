---
# The downtime part of restore.yml for an external database. At other sites, these plays have no hosts.
- name: Stop the LangFlows that use the external database
  hosts: database_clients
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: restore
        tasks_from: stop_application

- name: Replace the contents of the external database
  hosts: database_clients:&restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the data and tolerate a failure
      block:
        - name: Load the dump
          ansible.builtin.include_role:
            name: restore
            tasks_from: load

        - name: Restore the files
          ansible.builtin.include_role:
            name: restore
            tasks_from: files
          when: restore_what == 'all'
      rescue:
        # A failed load is rolled back, so LangFlow can start after any failure.
        - name: Record the failed step for the final report
          ansible.builtin.set_fact:
            __restore_without_files: "{{ __restore_loaded is success }}"

- name: Start the LangFlows that use the external database
  hosts: database_clients
  become: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start

- name: Finish the restore of the external database
  hosts: database_clients:&restorer_true
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Report that the dump was not loaded
      ansible.builtin.fail:
        msg: "The database was not restored: {{ __restore_loaded.stderr | default('see the error above', true) }}"
      when: __restore_loaded | default({}) is failed

    # Otherwise the newest dump could be one of the contents that were just replaced.
    - name: Dump the restored database
      ansible.builtin.include_role:
        name: restore
        tasks_from: save
