---
- name: See what watching costs, and that it tells
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    # In this order: the deployment keeps two cores so busy that LangflowCpuBusy is on its way, and would come before its cause.
    - name: Leave the nodes alone for ten minutes, then break them
      block:
        - name: Look at the nodes at rest, and refuse more than the bounds
          ansible.builtin.command:
            argv: [langflow-ha, cost, "--lab={{ lab }}"]
          register: cost
          changed_when: false

        - name: Show what watching costs
          ansible.builtin.debug:
            msg: "{{ cost.stdout }}"
      always:
        - name: Refuse an alert that is late, has no end, or could not be tried
          ansible.builtin.command:
            argv: [langflow-ha, drill, alerts, --all, "--lab={{ lab }}", "--report={{ noticed }}"]
          changed_when: true
