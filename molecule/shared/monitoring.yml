---
# TELEMETRY lists the optional features of the scenario: logs, traces or both.
- name: Configure monitoring as on a production site
  hosts: localhost
  gather_facts: false
  vars_files: [vars/operator.yml]
  vars:
    telemetry: "{{ lookup('ansible.builtin.env', 'TELEMETRY') | split }}"
  tasks:
    - name: Build the programs for logs and traces
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, "--only={{ item }}"]
      loop: "{{ telemetry }}"
      changed_when: true

    # Overwrites the lab's longer check intervals, which would delay the alerts.
    - name: Set the monitoring features and the default check intervals
      ansible.builtin.copy:
        content: "{{ {'central_logs': 'logs' in telemetry, 'traces_enabled': 'traces' in telemetry} | to_nice_yaml }}"
        dest: "{{ inventory }}/group_vars/all/checks.yml"
        mode: "0644"
