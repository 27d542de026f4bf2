---
# Brings the nodes' Debian packages up to date, one node after the other, and boots where that is needed: docs/updates.md.
# --check says which packages, on which node. What was interrupted is run again.
#   ansible-playbook -i inventories/mysite playbooks/update_packages.yml
- name: "1. Look, judge, ask"
  hosts: cluster
  become: true
  any_errors_fatal: true
  pre_tasks:
    - name: Refuse while new secrets are on their way
      ansible.builtin.include_tasks: tasks/rotated.yml

    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: update_packages

- name: "2. Node by node, who has a duty late, the primary last"
  hosts: update_packages_out:update_packages_plain:update_packages_master:update_packages_vip:update_packages_primary
  become: true
  serial: 1
  any_errors_fatal: true
  vars:
    maintenance_node: "{{ inventory_hostname }}"
  tasks:
    - name: Leave it alone in check mode
      ansible.builtin.meta: end_host
      when: ansible_check_mode

    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Refuse where the rest could not carry its loss
      ansible.builtin.include_role:
        name: maintenance
      vars:
        maintenance_state: "on"
        # One that was taken out before is the loss itself. The NFS server has to be updated too, and is away for a boot at most.
        maintenance_accept: >-
          {{ (['health'] if __update_packages_turn == 'out' else update_packages_accept | default([])) + ['files'] }}
        maintenance_accept_setting: update_packages_accept

    - name: Install what finds services with files of before
      ansible.builtin.include_role:
        name: update_packages
        tasks_from: install

    - name: Change the node
      block:
        - name: Know that it may be out from now on
          ansible.builtin.set_fact:
            __update_packages_away: true

        - name: Call nobody because of it
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: silence, silenced: maintenance}

        - name: Take it out
          ansible.builtin.include_tasks: tasks/out.yml

        - name: Bring its packages up to date
          ansible.builtin.include_role:
            name: update_packages
            tasks_from: change

        - name: Renew what uses files of before
          ansible.builtin.include_tasks: tasks/renew.yml

        - name: Bring it back
          ansible.builtin.include_tasks: tasks/back.yml
          vars:
            proved: true

        - name: Forget that it was out
          ansible.builtin.include_role:
            name: maintenance
            tasks_from: forget

        - name: Know that it is back
          ansible.builtin.set_fact:
            __update_packages_away: false

        - name: Wait until any one node may be lost again
          ansible.builtin.include_tasks: tasks/status.yml
          vars:
            awaited: true

        - name: Call whom it concerns again
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: lift, silenced: maintenance}
      rescue:
        - name: Call whom it concerns again, where the node is back
          ansible.builtin.include_tasks: tasks/silence.yml
          vars: {silence: lift, silenced: maintenance}
          when: not __update_packages_away

        - name: Say what failed
          ansible.builtin.include_role:
            name: update_packages
            tasks_from: failed

- name: "3. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "4. Say what only a boot would renew"
  hosts: update_packages_out:update_packages_plain:update_packages_master:update_packages_vip:update_packages_primary
  gather_facts: false
  tasks:
    - name: Say it
      ansible.builtin.include_role:
        name: update_packages
        tasks_from: tell
