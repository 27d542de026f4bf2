---
# Runs before anything stops, and again before the swap, which may be hours later.
# Imported by restore.yml, _restore_swap.yml, upgrade.yml and upgrade_undo.yml.
# No any_errors_fatal: it would end the run at the first unreachable node, before the message that lists them all.
- name: Check that the PostgreSQL and LangFlow nodes are reachable
  hosts: postgresql:langflow
  become: true
  gather_facts: false
  tasks:
    - name: Check the connection to the node
      ansible.builtin.include_role:
        name: restore
        tasks_from: reach
