---
# Returns upgraded nodes to the previous release, one at a time. Imported by _upgrade_rolling.yml and canary.yml.
- name: "Rollback: revert the upgraded nodes if the schema allows"
  hosts: upgrade_through
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Skip the node if nothing failed or an earlier run upgraded the node
      ansible.builtin.meta: end_host
      when: not __upgrade_failed or __upgrade_done

    - name: Check whether the previous release recognises the schema
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: may_return

    - name: Drain and roll back the node
      when: __upgrade_known.rc == 0
      block:
        - name: Drain the LangFlow node
          ansible.builtin.include_tasks: tasks/drain.yml

        - name: Return the node to the previous LangFlow release
          ansible.builtin.include_tasks: tasks/rollback_node.yml
