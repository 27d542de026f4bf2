---
# Takes LangFlow to the version that the inventory names (langflow_version): docs/upgrade.md. --check says which way, and why.
# Two ways: node by node under load, or an announced stop, where the migrations forbid two versions beside each other.
- name: "0. Who answers"
  ansible.builtin.import_playbook: upgrade_reach.yml

- name: "1. Look, judge, ask"
  hosts: langflow
  become: true
  any_errors_fatal: true
  pre_tasks:
    - name: Refuse while new secrets are on their way
      ansible.builtin.include_tasks: tasks/rotated.yml

    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: upgrade

# A restore refuses while a node is dead, and on the way back LangFlow is stopped already.
- name: "1a. Who answers, where the way back is a restore"
  ansible.builtin.import_playbook: restore_reach.yml
  when: >-
    upgrade_backup_enabled
    and groups['upgrade_stop'] | default([]) | map('extract', hostvars, '__upgrade_migrates') | select | length > 0

- name: "1b. Call nobody because of it"
  hosts: langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Silence what will be noticed
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}
      when: __upgrade_moves

- name: "2. The new release, beside the one that runs"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install it
      ansible.builtin.include_role:
        name: langflow
        tasks_from: install

    - name: Show which settings would change
      ansible.builtin.include_role:
        name: langflow
        tasks_from: configure
      when: ansible_check_mode

# From here on whatever fails is remembered, and later plays go back: an error that ended the run would leave LangFlow stopped.
- name: "3. Stop: LangFlow on every node, over a boot too"
  hosts: upgrade_stop
  become: true
  tasks:
    - name: Stop
      when: not ansible_check_mode
      block:
        - name: Call nobody because of it
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: silence, silenced: upgrade_stop}

        - name: Stop LangFlow
          ansible.builtin.include_role:
            name: langflow
            tasks_from: stop
          vars:
            langflow_keep_stopped: true

        # What people wrote on a node that is ready before the others are would be gone with the way back.
        - name: Let nobody in before the new version is proved on every node
          ansible.builtin.include_tasks: tasks/drain.yml
          vars: {stopped: true}

        - name: Count it
          ansible.builtin.group_by:
            key: upgrade_stopped
          changed_when: false
      rescue: &remember
        - name: Remember why
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: failed

- name: "4. A restore point"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks:
    - name: Leave it alone after a failure
      ansible.builtin.meta: end_host
      when: __upgrade_failed or ansible_check_mode

    - name: Name the moment
      block:
        - name: Refuse to migrate beside a LangFlow that may still run
          ansible.builtin.assert:
            that: __upgrade_running | length == 0
            fail_msg: "{{ __upgrade_running | join(', ') }} was lost before its LangFlow was stopped"
            quiet: true

        - name: Write a restore point
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: point
      rescue: *remember

- name: "5. Migrate the database, once"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks: &migrate
    # Not a play for this one node: where it is lost meanwhile, the others go on.
    - name: Leave it to the first node
      ansible.builtin.meta: end_host
      when: >-
        __upgrade_failed or ansible_check_mode or not __upgrade_migrates or groups['upgrade_migrated'] is defined
        or inventory_hostname != ansible_play_hosts | first

    - name: Know that the schema may be another one from now on
      ansible.builtin.group_by:
        key: upgrade_migrating
      changed_when: false

    - name: Migrate
      block:
        - name: Migrate the database
          ansible.builtin.include_role:
            name: langflow
            tasks_from: migrate

        - name: Know that it is done
          ansible.builtin.group_by:
            key: upgrade_migrated
          changed_when: false
      rescue: *remember

# No reason to go back: a restore needs every database that is alive, and the node's may be. Its migration may go on, too; LangFlow lets only
# one at a time into the database, and the second finds it done.
- name: "5a. Migrate it from another node, where the first was lost"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks: *migrate

- name: "6a. Roll: node by node"
  ansible.builtin.import_playbook: upgrade_roll.yml

- name: "6b. Stop: start the new version on every node, and prove that a flow runs on it"
  hosts: upgrade_stop
  become: true
  tasks:
    # Also when the nodes that migrate were lost: a boot would migrate then. Not where no other version can start any more.
    - name: Leave it alone after a failure
      ansible.builtin.meta: end_host
      when: >-
        (__upgrade_failed and not __upgrade_resumes_migrated) or ansible_check_mode or (__upgrade_migrates and groups['upgrade_migrated'] is not defined)

    - name: Start
      block:
        - name: Switch to the new release
          ansible.builtin.include_role:
            name: langflow
            tasks_from: configure

        - name: Start LangFlow
          ansible.builtin.include_role:
            name: langflow
            tasks_from: start
          # A node that was lost may have held the database, and LangFlow gives up its start while that moves.
          vars:
            langflow_start_tries: 2

        - name: Let what uses its libraries follow
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: settle

        - name: Run a flow
          ansible.builtin.include_role:
            name: verify
            tasks_from: flow
          vars:
            verify_url: "{{ __upgrade_node_url }}"

        - name: Count it
          ansible.builtin.group_by:
            key: upgrade_started
          changed_when: false
      rescue: *remember

# Not for a node that was lost alone: a restore around a member that may be alive is the greater harm, and the others are well.
- name: "7. Stop: see whether it has to go back"
  hosts: upgrade_stop
  become: true
  tasks:
    # Over a migration there is no way back without a restore point. That of an earlier run is none: people may have worked since.
    - name: Group the nodes for the way back
      ansible.builtin.group_by:
        key: "{{ item }}"
      loop: >-
        {{ ['upgrade_back'] if groups['upgrade_migrating'] is not defined and not __upgrade_resumes_migrated
           else ['upgrade_back', 'upgrade_restore'] if groups['upgrade_migrating'] is defined and __upgrade_record.point is defined
           else ['upgrade_stranded'] }}
      changed_when: false
      when: not ansible_check_mode and (__upgrade_failed or groups['upgrade_started'] is not defined)

- name: "7a. Stop: back, after a failure"
  ansible.builtin.import_playbook: upgrade_back.yml

# Whatever goes wrong from here on shall call somebody.
- name: "8. Call whom it concerns again"
  hosts: langflow
  become: true
  tasks:
    - name: Lift the silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_moves

- name: "9. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: "{{ __upgrade_switched }}"}

- name: "10. Say how it ended"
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
        upgrade_failed_nodes: "{{ groups['upgrade_failed'] | default(__upgrade_lost) }}"
        upgrade_left_out: "{{ groups['upgrade_left_out'] | default([]) }}"
        upgrade_restored: "{{ groups['upgrade_restore'] is defined }}"
        upgrade_stranded: "{{ groups['upgrade_stranded'] is defined }}"
        upgrade_kept: "{{ not __upgrade_failed and groups['upgrade_started'] is defined }}"
