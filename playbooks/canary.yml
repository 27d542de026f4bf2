---
# One node gets the version that the inventory names (langflow_version), with a part of the traffic, and is compared with the rest:
# docs/upgrade.md#canary. It stays until it is promoted (upgrade.yml) or aborted (upgrade_undo.yml); canary_decide does that by the verdict.
#   ansible-playbook -i inventories/mysite playbooks/canary.yml -e canary_node=n3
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
    - role: canary
    - role: upgrade
      upgrade_only_node: "{{ canary_node }}"
  post_tasks:
    - name: Call nobody because of it
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}
      when: __upgrade_moves

- name: "2. The new release, beside the one that runs"
  hosts: upgrade_roll_first:upgrade_roll_last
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

# Every node notes it: when the others follow, the upgrade has begun here.
- name: "3. A restore point, and the way back"
  hosts: langflow
  become: true
  tasks:
    - name: Leave it alone where nothing changes
      ansible.builtin.meta: end_host
      when: ansible_check_mode or not __upgrade_moves

    - name: Name the moment
      block:
        - name: Write a restore point
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: point
      rescue: &remember
        - name: Remember why
          ansible.builtin.include_role:
            name: upgrade
            tasks_from: failed

- name: "4. Its share of the traffic, before it has any"
  hosts: canary_here
  become: true
  tasks:
    - name: Leave it alone after a failure
      ansible.builtin.meta: end_host
      when: __upgrade_failed or ansible_check_mode

    - name: Give it its share
      block:
        - name: Tell its health agent
          ansible.builtin.include_role:
            name: canary
            tasks_from: put
      rescue: *remember

- name: "5. Roll: this one node"
  ansible.builtin.import_playbook: upgrade_roll.yml

# Whatever goes wrong from here on shall call somebody.
- name: "6. Call whom it concerns again"
  hosts: langflow
  become: true
  tasks:
    - name: Lift the silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_moves

- name: "7. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: "{{ __upgrade_switched }}"}

- name: "8. Compare it with the rest"
  hosts: canary_here
  become: true
  tasks:
    - name: Compare
      ansible.builtin.include_role:
        name: canary
        tasks_from: compare
      when: not (__upgrade_failed or ansible_check_mode) and canary_minutes | default(10) | float > 0

- name: "9. Abort, where that is to be decided here"
  hosts: canary_abort
  become: true
  tasks:
    # One that was put there by an earlier run has its way back in the record: upgrade_undo.yml.
    - name: Leave it to a person
      ansible.builtin.meta: end_host
      when: not __canary_decides or inventory_hostname not in groups['upgrade_through'] | default([])

    - name: Call nobody because of the way back
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade}

    - name: Take the verdict for a failure
      block:
        - name: Take the verdict
          ansible.builtin.fail:
            msg: "{{ (__canary_compared.stdout | from_json).lines | last }}"
      rescue: *remember

- name: "9a. Abort: back"
  ansible.builtin.import_playbook: upgrade_roll_back.yml

- name: "10. Say how it ended"
  hosts: canary_here
  become: true
  tasks:
    - name: Give it its full share, where it has the version before again
      ansible.builtin.include_role:
        name: canary
        tasks_from: lift
      when: __upgrade_failed and __upgrade_moves and not ansible_check_mode

    - name: Call whom it concerns again
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade}
      when: __upgrade_failed and __upgrade_moves

    - name: Say why it is none
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: tell
      vars:
        upgrade_failed_nodes: "{{ groups['upgrade_failed'] }}"
        upgrade_left_out: "{{ groups['upgrade_left_out'] | default([]) }}"
      when: __upgrade_failed

    - name: Say how it goes on
      ansible.builtin.include_role:
        name: canary
        tasks_from: tell
      vars:
        canary_version: "{{ upgrade_version }}"
        canary_former_version: >-
          {{ groups['langflow'] | difference([inventory_hostname]) | map('extract', hostvars, '__upgrade_from_version') | first }}
      when: not ansible_check_mode

- name: "11. Promote, where that is to be decided here"
  ansible.builtin.import_playbook: upgrade.yml
  vars:
    upgrade_yes: "{{ upgrade_site }}"
  when: __canary_decides and groups['canary_promote'] is defined
