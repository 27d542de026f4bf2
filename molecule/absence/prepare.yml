---
- name: Prepare a site with central logs and an older LangFlow
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Build the log store and both LangFlow releases
      ansible.builtin.command:
        argv: "{{ ['langflow-ha', 'bundle', 'build'] + item }}"
      loop:
        - [--only=logs]
        - [--only=langflow, --version=1.12.8]
        - [--only=langflow, --version=1.13.0]
      changed_when: true

    - name: Write the lab's settings
      ansible.builtin.copy:
        content: "{{ item.content }}\n"
        dest: "{{ inventory }}/group_vars/all/{{ item.name }}.yml"
        mode: "0644"
      loop:
        - {name: logs, content: "central_logs: true"}
        - {name: version, content: "langflow_version: 1.12.8"}
