---
# Imported by playbooks that behave differently at a standby site. Parameter: standby_refusal, why the playbook cannot run there and what to run instead.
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
