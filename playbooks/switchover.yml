---
# Moves a duty to another node on purpose: the virtual IP (0.1 s), the PostgreSQL primary, the Valkey master. docs/operations.md
#   ansible-playbook -i inventories/mysite playbooks/switchover.yml -e switchover_what=primary
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Look and judge"
  hosts: localhost
  gather_facts: false
  pre_tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: switchover
  post_tasks:
    - name: Call nobody because of it
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: switchover}

- name: "2a. The virtual IP"
  hosts: switchover_vip
  become: true
  tasks:
    - name: Let another hold it
      ansible.builtin.include_role:
        name: keepalived
        tasks_from: restart

- name: "2b. The PostgreSQL primary"
  hosts: switchover_primary
  become: true
  tasks:
    - name: Let another lead
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: hand_over
      vars:
        postgresql_successor: "{{ switchover_to | default('') }}"

- name: "2c. The Valkey master"
  hosts: switchover_master
  become: true
  tasks:
    - name: Let another be it
      ansible.builtin.include_role:
        name: valkey
        tasks_from: hand_over

# Whatever goes wrong from here on shall call somebody.
- name: "3. Alerts as before"
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Lift the silence
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: switchover}

- name: "4. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
