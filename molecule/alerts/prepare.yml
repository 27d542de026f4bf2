---
- name: Configure monitoring as on a production site
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Build the programs for logs and traces
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, "--only={{ item }}"]
      loop: [logs, traces]
      changed_when: true

    # Overwrites the lab's longer check intervals, which would delay the alerts.
    - name: Set the monitoring features and the default check intervals
      ansible.builtin.copy:
        content: |
          central_logs: true
          traces_enabled: true
        dest: "{{ inventory }}/group_vars/all/checks.yml"
        mode: "0644"
