---
# Imported by playbooks that behave differently at a standby site. Parameter: standby_refusal, why the playbook cannot run there and what to run instead.
# The same playbooks depend on who runs the database. Parameter: external_refusal (tasks/external_database.yml).
# No any_errors_fatal: it would end the run at an unreachable node.
- name: Check whether this is a standby site
  hosts: langflow:postgresql
  become: true
  gather_facts: false
  tasks:
    - name: Find out whether the site writes
      ansible.builtin.include_tasks: tasks/find_standby.yml
      when: __paired

    - name: Refuse to run at a standby site
      ansible.builtin.fail:
        msg: "{{ __standby_refused }} {{ standby_refusal }}"
      run_once: true # noqa: run-once[task] - it fails for all of them
      when: __at_standby and standby_refusal is defined

    - name: Prepare the work on an external database
      when: __external_database
      block:
        - name: Find the clients of the external database
          ansible.builtin.include_tasks: tasks/external_database.yml

        - name: Check that the external database is the deployed one
          ansible.builtin.include_role:
            name: backend_proxy
            tasks_from: same_database
