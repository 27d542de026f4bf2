---
# Drains and upgrades one node at a time: drained nodes first, the VIP owner last. The first failure rolls back and ends the upgrade.
# Imported by upgrade.yml, upgrade_undo.yml and canary.yml. The upgrade role creates the groups, which may be empty.
- name: "Rolling: undrain the serving nodes on a balancer that has returned"
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    # A balancer that was lost during an offline upgrade returns with all nodes drained.
    - name: Return the LangFlow node to traffic on every balancer
      ansible.builtin.include_tasks: tasks/undrain.yml
      when: __upgrade_partly_drained | default(false) and 'upgrade_stop' not in group_names

- name: "Rolling: switch the next node to the target version"
  hosts: upgrade_roll_out:upgrade_roll_first:upgrade_roll_last
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    # __upgrade_done: this run has already upgraded the canary that it now promotes.
    - name: Skip the node after a failure or if already upgraded
      ansible.builtin.meta: end_host
      when: __upgrade_failed or ansible_check_mode or __upgrade_done

    - name: Switch the node to the target LangFlow version
      block:
        - name: Drain the LangFlow node
          ansible.builtin.include_tasks: tasks/drain.yml
          vars: {rolling: true}

        - name: Record that the node is being changed
          ansible.builtin.set_fact:
            __upgrade_touched: true

        # Keep LangFlow stopped across reboots: an old version must not start on a schema that it does not know.
        - name: Stop LangFlow on the failed node
          ansible.builtin.include_role:
            name: langflow
            tasks_from: stop
          vars:
            langflow_keep_stopped: true

        - name: Switch to the new LangFlow release
          ansible.builtin.include_role:
            name: langflow
            tasks_from: configure

        - name: Start LangFlow
          ansible.builtin.include_role:
            name: langflow
            tasks_from: start
          vars:
            langflow_start_tries: 1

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

        - name: Return the LangFlow node to traffic
          ansible.builtin.include_tasks: tasks/undrain.yml

        - name: Record that the node is upgraded
          ansible.builtin.group_by:
            key: upgrade_through
          changed_when: false

      rescue:
        - name: Record the upgrade failure
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: failed

        - name: Check whether the previous release recognises the schema
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: may_return

        - name: Return the unchanged node to traffic
          ansible.builtin.include_tasks: tasks/undrain.yml
          when: not __upgrade_touched | default(false)

        - name: Roll back the failed node
          ansible.builtin.include_tasks: tasks/rollback_node.yml
          when: __upgrade_touched | default(false) and __upgrade_known.rc == 0

        - name: Keep the node drained if the schema prevents a rollback
          when: __upgrade_touched | default(false) and __upgrade_known.rc != 0
          block:
            - name: Stop LangFlow
              ansible.builtin.include_role:
                name: langflow
                tasks_from: stop
              vars:
                langflow_keep_stopped: true

            - name: Record that the node stays out of service
              ansible.builtin.group_by:
                key: upgrade_left_out
              changed_when: false

- name: Roll back the upgraded nodes after a failure
  ansible.builtin.import_playbook: _rollback_rolling.yml
