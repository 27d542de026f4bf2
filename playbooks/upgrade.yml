---
# Upgrades LangFlow to the inventory's langflow_version: docs/upgrade.md. --check shows the method and the reason.
# The upgrade is rolling, or offline if the migrations do not allow two versions to run together.
- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    standby_refusal: >-
      Only the writing site can migrate the database. Run `{{ __at_peer }}/upgrade.yml`, then site.yml here.

- name: "0. Check that the LangFlow nodes are reachable"
  ansible.builtin.import_playbook: _upgrade_check_hosts.yml

- name: "1. Run the pre-checks and confirm the upgrade"
  hosts: langflow
  become: true
  any_errors_fatal: true
  pre_tasks:
    - name: Refuse to run during a secret rotation
      ansible.builtin.include_tasks: tasks/refuse_pending_rotation.yml

    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: upgrade

# A restore refuses to run while a node is dead. Check now, because LangFlow is already stopped during a rollback.
- name: "1a. Check that the nodes are reachable if a rollback needs a restore"
  ansible.builtin.import_playbook: _restore_check_hosts.yml
  when: >-
    upgrade_backup_enabled
    and groups['upgrade_stop'] | default([]) | map('extract', hostvars, '__upgrade_migrates') | select | length > 0

- name: "2. Install the new release beside the running one"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the new LangFlow release
      ansible.builtin.include_role:
        name: langflow
        tasks_from: install

    - name: Show which LangFlow settings would change
      ansible.builtin.include_role:
        name: langflow
        tasks_from: configure
      when: ansible_check_mode

- name: "2a. Validate the stored flows"
  ansible.builtin.import_playbook: _upgrade_check_flows.yml

- name: "2b. Silence alerts"
  hosts: langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Silence alerts for the upgrade
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}
      when: __upgrade_moves

# From here on, failures are recorded and later plays roll back. An error that ended the run would leave LangFlow stopped.
- name: "3. Offline: stop LangFlow on all nodes, also across reboots"
  hosts: upgrade_stop
  become: true
  tasks:
    - name: Take the LangFlow node offline
      when: not ansible_check_mode
      block:
        - name: Silence alerts for the planned downtime
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: silence, silenced: upgrade_stop}

        - name: Stop LangFlow
          ansible.builtin.include_role:
            name: langflow
            tasks_from: stop
          vars:
            langflow_keep_stopped: true

        # A rollback would lose what users wrote through a node that became ready before the others.
        # It would also lose the results of queued runs.
        - name: Drain the node until the new version is verified on all nodes
          ansible.builtin.include_tasks: tasks/drain.yml
          vars: {stopped: true}

        - name: Record that LangFlow is stopped on the node
          ansible.builtin.group_by:
            key: upgrade_stopped
          changed_when: false
      rescue: &remember
        - name: Record the upgrade failure
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: failed

- name: "4. Write a restore point"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks:
    - name: Skip the restore point after a failure
      ansible.builtin.meta: end_host
      when: __upgrade_failed or ansible_check_mode

    - name: Create the restore point for a rollback
      block:
        - name: Refuse to migrate while a LangFlow may still be running
          ansible.builtin.assert:
            that: __upgrade_running | length == 0
            fail_msg: "{{ __upgrade_running | join(', ') }} became unreachable before its LangFlow was stopped"
            quiet: true

        - name: Write a database restore point
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: restore_point
      rescue: *remember

- name: "5. Migrate the database on one node"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks: &migrate
    # The play targets all nodes, so that the others continue if the first one is lost.
    - name: Skip the migration on all but the first node
      ansible.builtin.meta: end_host
      when: >-
        __upgrade_failed or ansible_check_mode or not __upgrade_migrates or groups['upgrade_migrated'] is defined
        or inventory_hostname != ansible_play_hosts | first

    - name: Record that the schema migration has started
      ansible.builtin.group_by:
        key: upgrade_migrating
      changed_when: false

    - name: Run the schema migration and record the outcome
      block:
        - name: Migrate the database
          ansible.builtin.include_role:
            name: langflow
            tasks_from: migrate

        - name: Record that the schema migration has finished
          ansible.builtin.group_by:
            key: upgrade_migrated
          changed_when: false
      rescue: *remember

# A lost node is no reason to roll back: a restore needs every live database node, and the lost one may be alive.
# Its migration may also still be running. LangFlow runs one migration at a time, so the second finds the work done.
- name: "5a. Migrate the database on another node if the first was lost"
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  tasks: *migrate

# Otherwise all nodes of a tenant would migrate as they start. In a rolling upgrade, the first one does so alone.
- name: "5b. Offline: migrate each tenant's database on one node"
  hosts: upgrade_stop
  become: true
  tasks:
    - name: Run the tenants' schema migrations and record a failure
      when: not __upgrade_failed and groups['upgrade_migrated'] is defined
      block:
        - name: Migrate the tenant's database
          ansible.builtin.include_role:
            name: langflow
            tasks_from: migrate
          vars:
            langflow_instance: "{{ migrated_tenant }}"
          loop: "{{ __tenants_assigned | select('in', __upgrade_running_tenants) | list }}"
          loop_control:
            loop_var: migrated_tenant
      rescue: *remember

- name: "6a. Rolling: upgrade one node at a time"
  ansible.builtin.import_playbook: _upgrade_rolling.yml

- name: "6b. Offline: start and test the new version on all nodes"
  hosts: upgrade_stop
  become: true
  tasks:
    # Also skipped if the migrating nodes were lost, because a start would then migrate. Not skipped if no other version can start any more.
    - name: Skip the start of the new version after a failure
      ansible.builtin.meta: end_host
      when: >-
        (__upgrade_failed and not __upgrade_resumes_migrated) or ansible_check_mode or (__upgrade_migrates and groups['upgrade_migrated'] is not defined)

    - name: Start and test the new LangFlow version
      block:
        - name: Switch to the new LangFlow release
          ansible.builtin.include_role:
            name: langflow
            tasks_from: configure

        - name: Start LangFlow
          ansible.builtin.include_role:
            name: langflow
            tasks_from: start
          # A lost node may have been the primary, and LangFlow aborts its start during a database failover.
          vars:
            langflow_start_tries: 2

        - name: Restart the services that use LangFlow's Python environment
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: settle

        - name: Wait for the node's tenants
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: wait_tenants
          when: __upgrade_running_tenants | length > 0

        - name: Run a test flow on the node
          ansible.builtin.include_role:
            name: verify
            tasks_from: flow
          vars:
            verify_url: "{{ __upgrade_node_url }}"

        - name: Record that the new version runs on the node
          ansible.builtin.group_by:
            key: upgrade_started
          changed_when: false
      rescue: *remember

# A lost node alone causes no rollback: the others are healthy, and a restore without a member that may be alive is riskier.
- name: "7. Offline: decide whether to roll back"
  hosts: upgrade_stop
  become: true
  tasks:
    # Rolling back a migration needs a restore point from this run. Users may have written data since an earlier run's restore point.
    - name: Group the nodes for the rollback
      ansible.builtin.group_by:
        key: "{{ item }}"
      loop: >-
        {{ ['upgrade_back'] if groups['upgrade_migrating'] is not defined and not __upgrade_resumes_migrated
           else ['upgrade_back', 'upgrade_restore'] if groups['upgrade_migrating'] is defined and __upgrade_record.point is defined
           else ['upgrade_stranded'] }}
      changed_when: false
      when: not ansible_check_mode and (__upgrade_failed or groups['upgrade_started'] is not defined)

- name: "7a. Offline: roll back after a failure"
  ansible.builtin.import_playbook: _rollback_offline.yml

# Any failure from here on must alert the operator.
- name: "8. Re-enable alerts"
  hosts: langflow
  become: true
  tasks:
    - name: Lift the upgrade silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_moves

- name: "9. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: "{{ __upgrade_switched }}"}

- name: "10. Report the result"
  hosts: langflow
  become: true
  tasks:
    - name: Give a former canary a full share of traffic
      ansible.builtin.include_tasks: tasks/end_canary.yml

    - name: Report the result of the upgrade
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: report
      vars:
        upgrade_failed_nodes: "{{ groups['upgrade_failed'] | default(__upgrade_lost) }}"
        upgrade_left_out: "{{ groups['upgrade_left_out'] | default([]) }}"
        upgrade_restored: "{{ groups['upgrade_restore'] is defined }}"
        upgrade_stranded: "{{ groups['upgrade_stranded'] is defined }}"
        upgrade_kept: "{{ not __upgrade_failed and groups['upgrade_started'] is defined }}"

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site.yml
    other_site_reason: >-
      The standby site cannot take over until it has this LangFlow release. Set the same langflow_version in its inventory.
