---
- name: Run fault drills on the cluster
  hosts: localhost
  gather_facts: false
  # Command output is parsed here, so it must have no colour codes.
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Run the drill of a killed LangFlow
      ansible.builtin.import_tasks: ../shared/tasks/drills.yml
      vars:
        drills: [langflow-kill]
