---
# Runs each operation in the scenario's vars/operations.yml under client load.
- name: Run day-two operations on the cluster under load
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [vars/operator.yml, "{{ scenario_directory }}/vars/operations.yml"]
  vars:
    wanted: "{{ lookup('ansible.builtin.env', 'OPERATIONS') }}"
    chosen: "{{ operations | selectattr('name', 'search', wanted) }}"
  tasks:
    - name: Check that at least one operation is selected
      ansible.builtin.assert:
        that: chosen | length > 0
        fail_msg: "OPERATIONS is '{{ wanted }}': give a regular expression that matches one of {{ operations | map(attribute='name') }}"
        quiet: true

    - name: Remove the previous client impact table
      ansible.builtin.file:
        path: "{{ noticed }}"
        state: absent

    - name: Run the selected operations
      ansible.builtin.include_tasks: tasks/operation.yml
      loop: "{{ chosen }}"
      loop_control:
        loop_var: work
        label: "{{ work.name }}"

    - name: Check that no operation failed
      ansible.builtin.assert:
        that: failed_operations is undefined
        fail_msg: "Failed: {{ failed_operations | default([]) | join('; ') }}. The client impact is in {{ noticed }}"
        quiet: true
