---
# Imported by upgrade.yml and upgrade_undo.yml.
# No any_errors_fatal: it would end the run at an unreachable node, before the message that explains how to continue.
- name: Check that the LangFlow nodes are reachable
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    - name: Check the connection to the LangFlow node
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: reach
