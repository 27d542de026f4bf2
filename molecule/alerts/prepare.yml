---
- name: Enable all monitoring features
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Build the log store and the trace collector
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only=logs, --only=traces]
      changed_when: true

    # Overwrites the lab's longer check intervals, which would understate the overhead and delay the alerts.
    - name: Enable logs and traces with production check intervals
      ansible.builtin.copy:
        content: |
          central_logs: true
          traces_enabled: true
        dest: "{{ inventory }}/group_vars/all/checks.yml"
        mode: "0644"
