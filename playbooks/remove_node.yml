---
# Permanently removes the hosts of the group `removed`, alive or dead: docs/nodes.md. If interrupted, run it again.
#   ansible-playbook -i inventories/mysite playbooks/remove_node.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "1. Run the pre-checks and confirm the removal"
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: removal

# No any_errors_fatal: it would end the run at an unreachable node, before the evaluation, which fails all hosts.
- name: "2. Check which departing nodes are reachable"
  hosts: removal_leaving
  become: true
  gather_facts: false
  tasks:
    - name: Check the connection to the departing node
      ansible.builtin.include_role:
        name: removal
        tasks_from: reach

- name: "3. Run the preflight checks"
  ansible.builtin.import_playbook: preflight.yml

# Only the remaining balancers queue and drain requests, so the traffic must pass through them.
- name: "4a. Move the VIP off the departing nodes"
  hosts: removal_alive
  become: true
  any_errors_fatal: true
  tasks:
    - name: Release the VIP and wait for its connections
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: leave

    - name: Stop Keepalived on the departing node
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave
      vars:
        removal_units: [keepalived.service]

- name: "4b. Drain the departing nodes"
  hosts: removal_langflow
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Drain the LangFlow node
      ansible.builtin.include_tasks: tasks/drain.yml

# Each node stops before the next one's switchover, which could otherwise hand a leader role back to it.
# Sorted by name, because the group lists the nodes in the order in which they answered.
- name: "5a. Move leader roles and stop the departing nodes"
  hosts: removal_alive
  order: sorted
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Switch the PostgreSQL primary to another node
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: hand_over
      when: inventory_hostname in groups['removal_postgresql'] | default([])

    - name: Switch the Valkey master to another node
      ansible.builtin.include_role:
        name: valkey
        tasks_from: hand_over
      when: inventory_hostname in groups['removal_valkey'] | default([])

    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave
      vars:
        removal_units: [langflow.service, "langflow@*.service"]

    - name: Wait until the node's unfinished runs are recorded as lost
      ansible.builtin.include_role:
        name: background_runs
        tasks_from: await

    - name: Wait until the unfinished runs of the node's tenants are recorded as lost
      ansible.builtin.include_role:
        name: background_runs
        tasks_from: await
      vars:
        background_runs_http_port: "{{ item.runs_port }}"
      loop: "{{ __tenants_here | default([]) }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Stop the kit's services on the departing node
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave

# Runs before the firewalls block the node, so that etcd never waits for a member that cannot answer.
- name: "5b. Remove the departing nodes from etcd"
  hosts: etcd
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Remove the departing etcd members
      ansible.builtin.include_role:
        name: etcd
        tasks_from: forget
      vars:
        etcd_former_members: "{{ groups['removal_leaving'] | map('member_name') }}"

- name: "5c. Stop etcd on the departing nodes"
  hosts: removal_alive
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop etcd on the departing node
      ansible.builtin.include_role:
        name: etcd
        tasks_from: leave

- name: "6. Apply the inventory to the whole site"
  ansible.builtin.import_playbook: site.yml

- name: "7. Report the result"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Read the final cluster status
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Report the result of the removal
      ansible.builtin.include_role:
        name: removal
        tasks_from: report

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: site.yml
    other_site_reason: >-
      The other site still has the removed nodes in its firewall and member lists.
