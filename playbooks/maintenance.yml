---
# Puts a node into maintenance or returns it to service: docs/operations.md. Refuses if the cluster cannot tolerate the loss of the node.
#   ansible-playbook -i inventories/mysite playbooks/maintenance.yml -e maintenance_node=n2 -e maintenance_state=on
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "1. Run the maintenance pre-checks"
  hosts: localhost
  gather_facts: false
  pre_tasks:
    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: maintenance
  post_tasks:
    - name: Silence alerts for the maintenance
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: maintenance}
      when: groups['maintenance_on'] is defined

- name: "2. On: move traffic and leader roles to other nodes"
  hosts: maintenance_on
  become: true
  any_errors_fatal: true
  tasks:
    - name: Put the node into maintenance
      ansible.builtin.include_tasks: tasks/enter_maintenance.yml

    - name: Report the next steps for the maintenance
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} may be shut down. Until it is back, another node failure may stop the site (see langflow-ha status).
          Afterwards, run this playbook with -e maintenance_state=off
      when: not ansible_check_mode

- name: "3. Off: return the node to service"
  hosts: maintenance_off
  become: true
  any_errors_fatal: true
  tasks:
    - name: Return the node to service
      ansible.builtin.include_tasks: tasks/exit_maintenance.yml

    # Objects written during the maintenance have too few shards to survive the loss of another node.
    - name: Heal the MinIO objects written during the maintenance
      ansible.builtin.include_role:
        name: minio
        tasks_from: fill
      when: __is.minio and not ansible_check_mode

    - name: Clear the node's maintenance state
      ansible.builtin.include_role:
        name: maintenance
        tasks_from: forget

# Any failure from here on must alert the operator.
- name: "4. Off: re-enable the node's alerts"
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Lift the maintenance silences
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: maintenance}
      when: groups['maintenance_off'] is defined

- name: "5. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
