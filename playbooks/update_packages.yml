---
# Updates the Debian packages one node at a time and reboots where needed: docs/updates.md.
# --check lists the packages of each node. If interrupted, run it again.
#   ansible-playbook -i inventories/mysite playbooks/update_packages.yml
- name: Check whether this is a standby site
  ansible.builtin.import_playbook: _check_standby.yml

- name: "1. Run the pre-checks and confirm the update"
  hosts: cluster
  become: true
  any_errors_fatal: true
  pre_tasks:
    - name: Refuse to run during a secret rotation
      ansible.builtin.include_tasks: tasks/refuse_pending_rotation.yml

    - name: Read the cluster status before the node's update
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Wait for a MinIO heal that is still running
      when: "'still healing' in __cluster_status.stdout and 'health' not in update_packages_accept | default([]) | as_list"
      block:
        - name: Wait for the MinIO heal before the update
          ansible.builtin.include_role:
            name: minio
            tasks_from: await_heal

        - name: Read the cluster status after the heal
          ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: update_packages

- name: "2. Update one node at a time, leaders late and the primary last"
  hosts: update_packages_out:update_packages_plain:update_packages_master:update_packages_vip:update_packages_primary
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    maintenance_node: "{{ inventory_hostname }}"
  tasks:
    - name: Skip the node in check mode
      ansible.builtin.meta: end_host
      when: ansible_check_mode

    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Check that the cluster tolerates the loss of the node
      ansible.builtin.include_role:
        name: maintenance
      vars:
        maintenance_state: "on"
        # A node already in maintenance is itself the reason for degraded health.
        # The NFS server needs updates too, and is down for one reboot at most.
        maintenance_accept: >-
          {{ (['health'] if __update_packages_turn == 'out' else update_packages_accept | default([]) | as_list) + ['files'] }}
        maintenance_accept_setting: update_packages_accept

    - name: Install needrestart to find services that use outdated files
      ansible.builtin.include_role:
        name: update_packages
        tasks_from: install

    - name: Update the node under maintenance
      block:
        - name: Record that the node may be out of service
          ansible.builtin.set_fact:
            __update_packages_away: true

        - name: Silence alerts for the maintenance
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: silence, silenced: maintenance}

        - name: Put the node into maintenance
          ansible.builtin.include_tasks: tasks/enter_maintenance.yml

        - name: Update the node's packages
          ansible.builtin.include_role:
            name: update_packages
            tasks_from: change

        - name: Restart services that use outdated files, or reboot
          ansible.builtin.include_tasks: tasks/restart_updated.yml

        - name: Return the node to service
          ansible.builtin.include_tasks: tasks/exit_maintenance.yml
          vars:
            proved: true

        - name: Clear the node's maintenance state
          ansible.builtin.include_role:
            name: maintenance
            tasks_from: forget

        - name: Record that the node is back in service
          ansible.builtin.set_fact:
            __update_packages_away: false

        - name: Wait for the MinIO heal
          ansible.builtin.include_role:
            name: minio
            tasks_from: await_heal
          when: __is.minio

        - name: Wait until the cluster can fail over again
          ansible.builtin.include_tasks: tasks/status.yml
          vars:
            awaited: true

        - name: Lift the maintenance silences
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: lift, silenced: maintenance}
      rescue:
        - name: Lift the maintenance silences if the node is back in service
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: lift, silenced: maintenance}
          when: not __update_packages_away

        - name: Report the failed package update
          ansible.builtin.include_role:
            name: update_packages
            tasks_from: failed

- name: "3. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "4. Report pending reboots"
  hosts: update_packages_out:update_packages_plain:update_packages_master:update_packages_vip:update_packages_primary
  gather_facts: false
  tasks:
    - name: Report the updates that need a reboot
      ansible.builtin.include_role:
        name: update_packages
        tasks_from: report

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: update_packages.yml
    other_site_reason: >-
      Both sites should run the same packages. The other site needs this too, unless it is already done.
