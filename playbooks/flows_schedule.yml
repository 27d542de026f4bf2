---
# Installs or removes a timer that compares LangFlow's flows with Git (flows_schedule_enabled): docs/flows.md.
# It runs on the controller, which has the repository, the inventory and the keys.
#   ansible-playbook -i inventories/mysite playbooks/flows_schedule.yml
- name: "Schedule: configure the timer that detects flow drift"
  hosts: localhost
  connection: local
  gather_facts: false
  become: true
  roles:
    - role: flows_schedule

- name: "Schedule: configure the monitoring of the drift timer"
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    - name: Create or remove the flow drift metric
      ansible.builtin.include_role:
        name: flows
        tasks_from: watch
