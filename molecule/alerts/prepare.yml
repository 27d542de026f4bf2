---
- name: Watch as a site does that has everything
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Build the store of logs and the collector of traces
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only=logs, --only=traces]
      changed_when: true

    # Over the other scenarios' slow paces: with these, the cost would be less than a site's and alerts later.
    - name: Turn both on, and leave all paces as they are on a site
      ansible.builtin.copy:
        content: |
          central_logs: true
          traces_enabled: true
        dest: "{{ inventory }}/group_vars/all/checks.yml"
        mode: "0644"
