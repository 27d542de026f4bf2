---
# Takes a node out for work on its hardware or system, and brings it back: docs/operations.md. Refuses where the rest could not carry its loss.
#   ansible-playbook -i inventories/mysite playbooks/maintenance.yml -e maintenance_node=n2 -e maintenance_state=on
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Look and judge"
  hosts: localhost
  gather_facts: false
  pre_tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: maintenance
  post_tasks:
    - name: Call nobody because of it
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: maintenance}
      when: groups['maintenance_on'] is defined

- name: "2. On: its traffic and its duties go to the others"
  hosts: maintenance_on
  become: true
  any_errors_fatal: true
  tasks:
    - name: Take it out
      ansible.builtin.include_tasks: tasks/out.yml

    - name: Say what comes next
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} may be shut down. One more loss may stop the site meanwhile (langflow-ha status). Afterwards:
          -e maintenance_state=off
      when: not ansible_check_mode

- name: "3. Off: it takes part again"
  hosts: maintenance_off
  become: true
  any_errors_fatal: true
  tasks:
    - name: Bring it back
      ansible.builtin.include_tasks: tasks/back.yml

    # Files of that time have too few parts to do without the next node as well.
    - name: Fill its store with what was written meanwhile
      ansible.builtin.include_role:
        name: minio
        tasks_from: fill
      when: __is.minio and not ansible_check_mode

    - name: Forget that it was out
      ansible.builtin.include_role:
        name: maintenance
        tasks_from: forget

# Whatever goes wrong from here on shall call somebody.
- name: "4. Off: alerts of it are for somebody again"
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Lift its silences
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: maintenance}
      when: groups['maintenance_off'] is defined

- name: "5. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
