---
- name: Measure the monitoring overhead and test the alerts
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    # Idle first: the deployment keeps two cores so busy that LangflowCpuBusy is pending and would fire before its drill.
    - name: Measure the idle nodes for ten minutes, then inject faults
      block:
        - name: Check the idle resource usage against the limits
          ansible.builtin.command:
            argv: [langflow-ha, cost, "--lab={{ lab }}"]
          register: cost
          changed_when: false

        - name: Show the monitoring overhead
          ansible.builtin.debug:
            msg: "{{ cost.stdout }}"
      always:
        - name: Check that every alert fires in time and resolves
          ansible.builtin.command:
            argv: [langflow-ha, drill, alerts, --all, "--lab={{ lab }}", "--report={{ noticed }}"]
          changed_when: true
