---
# Upgrades one node to langflow_version, gives it a share of the traffic and compares it with the others: docs/upgrade.md#canary.
# The canary stays until it is promoted (upgrade.yml) or aborted (upgrade_undo.yml). With canary_decide, the verdict chooses.
#   ansible-playbook -i inventories/mysite playbooks/canary.yml -e canary_node=n3
- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    standby_refusal: >-
      A canary needs a running LangFlow. Run `{{ __at_peer }}/canary.yml`.

- name: "1. Run the pre-checks and confirm the canary"
  hosts: langflow
  become: true
  any_errors_fatal: true
  pre_tasks:
    - name: Refuse to run during a secret rotation
      ansible.builtin.include_tasks: tasks/refuse_pending_rotation.yml

    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: canary
    - role: upgrade
      upgrade_only_node: "{{ canary_node }}"

- name: "2. Install the new release beside the running one"
  hosts: upgrade_roll_first:upgrade_roll_last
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

# Every node records the rollback data, because the upgrade of the other nodes continues from this point.
- name: "3. Write a restore point and the rollback record"
  hosts: langflow
  become: true
  tasks:
    - name: Skip the node if no version changes
      ansible.builtin.meta: end_host
      when: ansible_check_mode or not __upgrade_moves

    - name: Create the restore point for a rollback
      block:
        - name: Write a database restore point
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: restore_point
      rescue: &remember
        - name: Record the upgrade failure
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: failed

- name: "4. Set the canary's traffic share before the upgrade"
  hosts: canary_here
  become: true
  tasks:
    - name: Skip the node after a failure
      ansible.builtin.meta: end_host
      when: __upgrade_failed or ansible_check_mode

    - name: Set the canary's traffic share
      block:
        - name: Pass the traffic share to the health agent
          ansible.builtin.include_role:
            name: canary
            tasks_from: put
      rescue: *remember

- name: "5. Upgrade the canary node"
  ansible.builtin.import_playbook: _upgrade_rolling.yml

# Any failure from here on must alert the operator.
- name: "6. Re-enable alerts"
  hosts: langflow
  become: true
  tasks:
    - name: Lift the upgrade silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_moves

- name: "7. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: "{{ __upgrade_switched }}"}

- name: "8. Compare the canary with the other nodes"
  hosts: canary_here
  become: true
  tasks:
    - name: Compare the canary's errors and latency
      ansible.builtin.include_role:
        name: canary
        tasks_from: compare
      when: not (__upgrade_failed or ansible_check_mode) and canary_minutes | default(10) | float > 0

- name: "9. Abort the canary on a bad verdict (canary_decide)"
  hosts: canary_abort
  become: true
  tasks:
    # A canary from an earlier run needs upgrade_undo.yml, which reads the rollback record.
    - name: Skip the node if the operator must decide
      ansible.builtin.meta: end_host
      when: not __canary_decides or inventory_hostname not in groups['upgrade_through'] | default([])

    - name: Silence alerts for the rollback
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}

    - name: Treat the abort verdict as an upgrade failure
      block:
        - name: Apply the canary verdict
          ansible.builtin.fail:
            msg: "{{ (__canary_compared.stdout | from_json).lines | last }}"
      rescue: *remember

- name: "9a. Roll back the aborted canary"
  ansible.builtin.import_playbook: _rollback_rolling.yml

- name: "10. Report the result"
  hosts: canary_here
  become: true
  tasks:
    - name: Give the rolled-back node a full share of traffic
      ansible.builtin.include_role:
        name: canary
        tasks_from: lift
      when: __upgrade_failed and __upgrade_moves and not ansible_check_mode

    - name: Lift the upgrade silence after the rollback
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_failed and __upgrade_moves

    - name: Report why the canary failed
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: report
      vars:
        upgrade_failed_nodes: "{{ groups['upgrade_failed'] }}"
        upgrade_left_out: "{{ groups['upgrade_left_out'] | default([]) }}"
      when: __upgrade_failed

    - name: Report the next steps for the canary
      ansible.builtin.include_role:
        name: canary
        tasks_from: report
      vars:
        canary_version: "{{ upgrade_version }}"
        canary_former_version: >-
          {{ groups['langflow'] | difference([inventory_hostname]) | map('extract', hostvars, '__upgrade_from_version') | first }}
      when: not ansible_check_mode

- name: "11. Promote the canary on a good verdict (canary_decide)"
  ansible.builtin.import_playbook: upgrade.yml
  vars:
    upgrade_yes: "{{ confirm_site }}"
  when: __canary_decides and groups['canary_promote'] is defined
