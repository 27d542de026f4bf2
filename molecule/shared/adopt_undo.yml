---
# Undoes an adoption as docs/adopt.md describes: the cluster and the old instance get their own users back. The playbook ends with a test flow.
- name: Undo the adoption
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    inventory: "--inventory={{ project }}/.lab/molecule-{{ scenario }}/inventory"
    source: "{{ project }}/molecule/shared/{{ old_kind | default('old') }}"
  tasks:
    - name: Restore the cluster's previous secret key
      ansible.builtin.command:
        argv: [langflow-ha, secrets, set, langflow-secret-key, --previous, "{{ inventory }}"]
      changed_when: true

    - name: Restore the cluster's previous database
      ansible.builtin.command:
        argv: [ansible-playbook, "{{ inventory }}", "--extra-vars=adopt_yes=molecule-{{ scenario }}", "{{ project }}/playbooks/adopt_undo.yml"]
      changed_when: true

    - name: Start the old instance again
      ansible.builtin.command:
        argv: [ansible-playbook, "{{ inventory }}", "--inventory={{ source }}/hosts.yml", "{{ project }}/molecule/shared/old/again.yml"]
      changed_when: true
