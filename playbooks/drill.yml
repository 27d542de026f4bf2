---
# Injects faults into the running site and measures what a client sees. --check only shows the plan.
# Runs on the controller, because a drill may take down any node.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Drill: inject one fault at a time and check the budgets"
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: drill
