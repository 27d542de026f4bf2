---
# Injects faults into the running site and measures what a client sees. --check only shows the plan.
# Runs on the controller, because a drill may take down any node.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    standby_refusal: A drill needs a primary and a running LangFlow. Run `{{ __at_peer }}/drill.yml`.

- name: "Drill: inject one fault at a time and check the budgets"
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: drill
