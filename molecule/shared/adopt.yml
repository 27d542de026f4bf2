---
# Adopts an old instance into the scenario's cluster, as docs/adopt.md describes.
- name: Adopt an old instance
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    lab: "{{ project }}/.lab/molecule-{{ scenario }}"
    source: "{{ project }}/molecule/shared/{{ old_kind | default('old') }}"
    playbook:
      - ansible-playbook
      - "--inventory={{ lab }}/inventory"
      - "--inventory={{ source }}/hosts.yml"
  tasks:
    - name: Create the old instance
      ansible.builtin.command:
        argv: "{{ playbook + [source ~ '/make.yml'] }}"
      changed_when: true

    - name: Check that the adoption refuses to run without the old secret key
      ansible.builtin.command:
        argv: "{{ playbook + ['--check', project ~ '/playbooks/adopt.yml'] }}"
      register: refused
      changed_when: false
      # Ansible wraps long messages.
      failed_when: refused.rc == 0 or refused.stdout | regex_replace('\s+', ' ') is not search('langflow-ha secrets set langflow-secret-key')

    - name: Import the old instance's secret key
      ansible.builtin.command:
        argv:
          - langflow-ha
          - secrets
          - set
          - langflow-secret-key
          - "--inventory={{ lab }}/inventory"
          - "--from-file={{ lab }}/old-secret-key"
      changed_when: true

    - name: Validate the old instance through its other sources
      ansible.builtin.command:
        argv: "{{ playbook + ['--check', '--extra-vars', item | to_json, project ~ '/playbooks/adopt.yml'] }}"
      loop: "{{ other_sources | default([]) }}"
      changed_when: false

    - name: Run the adoption playbook
      ansible.builtin.command:
        argv: "{{ playbook + ['--extra-vars', 'adopt_yes=molecule-' ~ scenario, project ~ '/playbooks/adopt.yml'] }}"
      register: adopted
      changed_when: true

    - name: Show the downtime of the adoption
      ansible.builtin.debug:
        msg: "{{ adopted.stdout_lines | select('search', 'from the stop of the old instance') | list }}"
