---
# The downtime part of restore.yml: from stopping the old database to starting the restored one.
- name: Check again that the nodes are reachable
  ansible.builtin.import_playbook: _restore_check_hosts.yml

- name: Check for a failover during the restore
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Check that the restored database still matches the WAL archive
      ansible.builtin.include_role:
        name: restore
        tasks_from: fits

- name: Keep the standby site from following the restore
  hosts: restorer_true
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Stop the standby site
      ansible.builtin.include_role:
        name: site_guard
        tasks_from: detach
      when: __paired

- name: Stop LangFlow on all nodes
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: restore
        tasks_from: stop_application

- name: Read the revoked accounts, API keys and logins from the database
  hosts: restorer_true:restorer_false
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the revoked accounts, API keys and logins from the database
      ansible.builtin.include_role:
        name: restore
        tasks_from: read_access

# The primary stops last, so that no standby is promoted.
- name: Stop the standbys
  hosts: restorer_false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop the PostgreSQL standby
      ansible.builtin.include_role:
        name: restore
        tasks_from: stop_database

- name: Bootstrap PostgreSQL from the restored data
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop the PostgreSQL primary
      ansible.builtin.include_role:
        name: restore
        tasks_from: stop_database

    - name: Swap in the restored data directory
      ansible.builtin.include_role:
        name: restore
        tasks_from: swap

    - name: Bootstrap the Patroni cluster
      ansible.builtin.include_role:
        name: restore
        tasks_from: bootstrap

# Sets the inventory's passwords, which may differ from those in the backup.
- name: Update the PostgreSQL roles and databases
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Create missing PostgreSQL roles and databases
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: databases
      vars: {postgresql_standbys_stopped: true}

    - name: Keep the backup's unfinished runs from starting again
      ansible.builtin.include_role:
        name: restore
        tasks_from: runs

    - name: Keep revoked access from coming back
      ansible.builtin.include_role:
        name: restore
        tasks_from: carry_access

- name: Remove the saved lists of revoked access from the nodes
  hosts: restorer_true:restorer_false
  become: true
  gather_facts: false
  tasks:
    - name: Remove the saved list of revoked access from the node
      ansible.builtin.include_role:
        name: restore
        tasks_from: forget_access

# Runs before LangFlow starts, so that the standbys return even if that fails. A standby lost here does not block LangFlow's start.
- name: Clone the standbys from the restored primary
  hosts: restorer_false
  become: true
  tasks:
    - name: Move the standby's data directory aside
      ansible.builtin.include_role:
        name: restore
        tasks_from: aside

    - name: Join the standby to the cluster
      ansible.builtin.include_role:
        name: restore
        tasks_from: join

# Runs before LangFlow starts, so that returning users find their files.
- name: Restore the files before LangFlow starts
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the files and tolerate a failure
      when: restore_what == 'all'
      block:
        - name: Restore the files
          ansible.builtin.include_role:
            name: restore
            tasks_from: files
      rescue:
        # A running backup is enough to fail this step. That must not keep LangFlow down.
        - name: Record the failed file restore for the final report
          ansible.builtin.set_fact:
            __restore_without_files: true

# LangFlow's start writes. One standby is enough, so a node that fails here does not stop the following plays.
- name: Wait for a second copy of the restored database
  hosts: restorer_false
  become: true
  gather_facts: false
  tasks:
    - name: Wait until the PostgreSQL standby can confirm commits
      ansible.builtin.import_role:
        name: postgresql
        tasks_from: wait
      when: postgresql_two_copies | default(false) | bool

# A node that fails here does not stop the following plays.
- name: Start LangFlow on all nodes
  hosts: langflow
  become: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start

- name: Back up the restored database
  hosts: restorer_true
  become: true
  any_errors_fatal: true
  tasks:
    - name: Make a full backup
      ansible.builtin.include_role:
        name: restore
        tasks_from: save

# Runs last, because cloning time depends on the database size.
- name: Wait for the standbys
  hosts: restorer_false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Wait until the standby is cloned
      ansible.builtin.include_role:
        name: restore
        tasks_from: cloned
