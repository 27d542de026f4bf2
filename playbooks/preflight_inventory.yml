---
# Checks only the inventory and connects to no node, so it also runs on a laptop or before the machines exist.
# "localhost" is included so that an inventory without that group is refused too.
- name: Run the preflight checks of the inventory
  hosts: cluster:localhost
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the inventory
      ansible.builtin.import_role:
        name: preflight
        tasks_from: inventory
      run_once: true # noqa: run-once[task]
