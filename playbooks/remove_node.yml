---
# Takes the hosts of the group `removed` out of the cluster for good, alive or dead: docs/nodes.md. What was interrupted is run again.
#   ansible-playbook -i inventories/mysite playbooks/remove_node.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Look, judge, ask"
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: removal

# Without any_errors_fatal, which would end the run at a node that does not answer, before the judgement, which fails for all.
- name: "2. See whether those that leave answer"
  hosts: removal_leaving
  become: true
  gather_facts: false
  tasks:
    - name: Reach
      ansible.builtin.include_role:
        name: removal
        tasks_from: reach

- name: "3. Preflight"
  ansible.builtin.import_playbook: preflight.yml

# Requests are held and drained by the balancers that stay, so they have to come by there.
- name: "4a. The virtual IP moves on"
  hosts: removal_alive
  become: true
  any_errors_fatal: true
  tasks:
    - name: Hold it no more
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave
      vars:
        removal_units: [keepalived.service]

- name: "4b. Out of traffic"
  hosts: removal_langflow
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Take its LangFlow out of traffic
      ansible.builtin.include_tasks: tasks/drain.yml

# Each stops before the next one's turn, which could give its duties back to it. By name: the group has them as they happened to answer.
- name: "5a. Its duties go to others, and it stops"
  hosts: removal_alive
  order: sorted
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Let another be the primary
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: hand_over
      when: inventory_hostname in groups['removal_postgresql'] | default([])

    - name: Let another be the Valkey master
      ansible.builtin.include_role:
        name: valkey
        tasks_from: hand_over
      when: inventory_hostname in groups['removal_valkey'] | default([])

    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave
      vars:
        removal_units: [langflow.service]

    - name: Have the background runs closed that it had queued
      ansible.builtin.include_role:
        name: background_runs
        tasks_from: await

    - name: Leave
      ansible.builtin.include_role:
        name: removal
        tasks_from: leave

# Before the others shut it out, so that they never wait for a member that cannot answer.
- name: "5b. Out of etcd"
  hosts: etcd
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Forget
      ansible.builtin.include_role:
        name: etcd
        tasks_from: forget
      vars:
        etcd_former_members: "{{ groups['removal_leaving'] }}"

- name: "5c. Its etcd stops"
  hosts: removal_alive
  become: true
  any_errors_fatal: true
  tasks:
    - name: Leave
      ansible.builtin.include_role:
        name: etcd
        tasks_from: leave

- name: "6. The whole site, in line with the inventory"
  ansible.builtin.import_playbook: site.yml

- name: "7. Look again"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Say how it ended
      ansible.builtin.include_role:
        name: removal
        tasks_from: tell
