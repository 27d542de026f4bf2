---
# A run with `--limit` on one node of a running cluster must succeed and change nothing.
- name: Run site.yml on one node
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Run the site playbook
      ansible.builtin.command:
        argv:
          - ansible-playbook
          - --inventory={{ project }}/.lab/molecule-{{ scenario }}/inventory
          - --limit=langflow[-1]
          - "{{ project }}/playbooks/site.yml"
      register: run
      changed_when: run.stdout is search('changed=[1-9]')

    - name: Check that the limited run changed nothing
      ansible.builtin.assert:
        that: run is not changed
        fail_msg: "{{ run.stdout_lines | select('search', '^changed:|changed=[1-9]') | join('; ') }}"
        quiet: true
