---
# Takes LangFlow back to the version before the last upgrade: docs/upgrade.md. Set langflow_version to that version first. Node by node
# where the schema is the same; else the database is restored to the moment before the upgrade, and what was changed since is gone.
- name: "0. Who answers"
  ansible.builtin.import_playbook: upgrade_reach.yml

- name: "1. Look, judge, ask"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Refuse while new secrets are on their way
      ansible.builtin.include_tasks: tasks/rotated.yml

    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Decide
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: undo

# It would refuse later too, with LangFlow stopped.
- name: "1a. Who answers, where the way is a restore"
  ansible.builtin.import_playbook: restore_reach.yml
  when: groups['upgrade_restore'] is defined

# It refuses where there is no room, where the backup is no longer kept, or while Patroni is paused.
- name: "1b. What the restore would do, and what speaks against it"
  hosts: postgresql
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Ask before LangFlow stops
      ansible.builtin.include_role:
        name: restore
        tasks_from: foresee
      vars:
        restore_what: database
        restore_type: name
        restore_target: "{{ __upgrade_way_back.point }}"
        restore_backup: "{{ __upgrade_way_back.backup }}"
      when: groups['upgrade_restore'] is defined

- name: "1c. Call nobody because of it"
  hosts: langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Silence what will be noticed
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}
      when: __upgrade_moves

- name: "2. The release before, in case it was removed"
  hosts: upgrade_back:upgrade_roll_first:upgrade_roll_last
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install it
      ansible.builtin.include_role:
        name: langflow
        tasks_from: install

- name: "3a. Roll: node by node"
  ansible.builtin.import_playbook: upgrade_roll.yml

- name: "3b. Restore: the version and the database of before"
  ansible.builtin.import_playbook: upgrade_back.yml

# Whatever goes wrong from here on shall call somebody.
- name: "4. Call whom it concerns again"
  hosts: langflow
  become: true
  tasks:
    - name: Lift the silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_moves

- name: "5. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: "{{ __upgrade_switched }}"}

- name: "6. Say how it ended"
  hosts: langflow
  become: true
  tasks:
    - name: End a canary
      ansible.builtin.include_tasks: tasks/full_share.yml

    - name: Say it
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: tell
      vars:
        upgrade_failed_nodes: "{{ groups['upgrade_failed'] | default([]) }}"
        upgrade_left_out: "{{ groups['upgrade_left_out'] | default([]) }}"
