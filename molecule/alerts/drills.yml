---
- name: Bring about what every alert warns of
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Refuse an alert that is late, has no end, or could not be tried
      ansible.builtin.command:
        argv: [langflow-ha, drill, alerts, --all, "--lab={{ lab }}", "--report={{ noticed }}"]
      changed_when: true
