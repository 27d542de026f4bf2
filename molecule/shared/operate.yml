---
# Does what the scenario lists in its vars/operations.yml, each under the load of clients.
- name: Change a serving cluster
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [vars/operator.yml, "{{ scenario_directory }}/vars/operations.yml"]
  vars:
    wanted: "{{ lookup('ansible.builtin.env', 'OPERATIONS') }}"
    chosen: "{{ operations | selectattr('name', 'search', wanted) }}"
  tasks:
    - name: Refuse to try nothing
      ansible.builtin.assert:
        that: chosen | length > 0
        fail_msg: "OPERATIONS is '{{ wanted }}': give a regular expression that is in one of {{ operations | map(attribute='name') }}"
        quiet: true

    - name: Begin a new table
      ansible.builtin.file:
        path: "{{ noticed }}"
        state: absent

    - name: Try every operation
      ansible.builtin.include_tasks: tasks/operation.yml
      loop: "{{ chosen }}"
      loop_control:
        loop_var: work
        label: "{{ work.name }}"

    - name: Refuse a failure
      ansible.builtin.assert:
        that: failed_operations is undefined
        fail_msg: "Failed: {{ failed_operations | default([]) | join('; ') }}. What clients noticed: {{ noticed }}"
        quiet: true
