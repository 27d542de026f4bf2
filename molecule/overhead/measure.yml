---
- name: Measure the monitoring overhead
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Check the idle resource usage against the limits
      ansible.builtin.command:
        argv: [langflow-ha, cost, "--lab={{ lab }}"]
      register: cost
      changed_when: false

    - name: Show the monitoring overhead
      ansible.builtin.debug:
        msg: "{{ cost.stdout }}"
