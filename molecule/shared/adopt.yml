---
# Takes an old instance over into the scenario's cluster, the way docs/adopt.md says it.
- name: Adopt an old instance
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    lab: "{{ project }}/.lab/molecule-{{ scenario }}"
    playbook:
      - ansible-playbook
      - "--inventory={{ lab }}/inventory"
      - "--inventory={{ project }}/molecule/shared/old/hosts.yml"
  tasks:
    - name: Make the old instance
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/molecule/shared/old/make.yml'] }}"
      changed_when: true

    - name: Try without its key
      ansible.builtin.command:
        argv: "{{ playbook + ['--check', project ~ '/playbooks/adopt.yml'] }}"
      register: refused
      changed_when: false
      # A message longer than a line is folded.
      failed_when: refused.rc == 0 or refused.stdout | regex_replace('\s+', ' ') is not search('langflow-ha secrets set langflow-secret-key')

    - name: Take its key over
      ansible.builtin.command:
        argv:
          - langflow-ha
          - secrets
          - set
          - langflow-secret-key
          - "--inventory={{ lab }}/inventory"
          - "--from-file={{ lab }}/old-secret-key"
      changed_when: true

    - name: Adopt
      ansible.builtin.command:
        argv: "{{ playbook + ['--extra-vars', 'adopt_yes=molecule-' ~ scenario, project ~ '/playbooks/adopt.yml'] }}"
      register: adopted
      changed_when: true

    - name: Show how long it took
      ansible.builtin.debug:
        msg: "{{ adopted.stdout_lines | select('search', 'from the stop of the old instance') | list }}"
