---
- name: Measure what watching costs
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Look at the nodes at rest, and refuse more than the bounds
      ansible.builtin.command:
        argv: [langflow-ha, cost, "--lab={{ lab }}"]
      register: cost
      changed_when: false

    - name: Show it
      ansible.builtin.debug:
        msg: "{{ cost.stdout }}"
