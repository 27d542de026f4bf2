---
# Takes an adoption back, the way docs/adopt.md says it: each side has its own people again. The playbook's end sees a flow run.
- name: Undo the adoption
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    inventory: "--inventory={{ project }}/.lab/molecule-{{ scenario }}/inventory"
  tasks:
    - name: Give the cluster its own key again
      ansible.builtin.command:
        argv: [langflow-ha, secrets, set, langflow-secret-key, --previous, "{{ inventory }}"]
      changed_when: true

    - name: Give it its own database again
      ansible.builtin.command:
        argv: [ansible-playbook, "{{ inventory }}", "--extra-vars=adopt_yes=molecule-{{ scenario }}", "{{ project }}/playbooks/adopt_undo.yml"]
      changed_when: true

    - name: Go back to the old instance
      ansible.builtin.command:
        argv: [ansible-playbook, "{{ inventory }}", "--inventory={{ project }}/molecule/shared/old/hosts.yml", "{{ project }}/molecule/shared/old/again.yml"]
      changed_when: true
