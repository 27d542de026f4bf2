---
# `site.yml --check --diff` must report no change on the running cluster.
- name: Check a running cluster
  hosts: localhost
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Run the site playbook in check mode
      ansible.builtin.command:
        argv:
          - ansible-playbook
          - --inventory={{ project }}/.lab/molecule-{{ scenario }}/inventory
          - --check
          - --diff
          - "{{ project }}/playbooks/site.yml"
      register: check
      changed_when: false

    - name: Check that the cluster matches the inventory
      ansible.builtin.assert:
        that: check.stdout is not search('changed=[1-9]')
        fail_msg: >-
          --check --diff on the running cluster would change something:
          {{ check.stdout.split('TASK [') | select('search', '(?m)^.{0,8}changed:') | map('truncate', 1500) | join }}
        quiet: true
