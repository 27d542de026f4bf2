---
# Those that need neither minutes nor a quiet machine; `make drills` runs all of them.
- name: Put the cluster under faults
  hosts: localhost
  gather_facts: false
  # What is read from the output of other commands must be plain.
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    # `make test` runs other checks beside the playbooks. They would take the CPU that a booting node needs.
    - name: Wait until no other check runs
      ansible.builtin.command:
        argv: [flock, --timeout, "3600", "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/scripts/run-checks", "true"]
      changed_when: false

    - name: Wait until the cluster has settled after the playbooks
      ansible.builtin.command:
        argv: [langflow-ha, status, --lab, "molecule-{{ scenario }}", --json]
      register: settled
      changed_when: false
      until: settled.rc == 0
      retries: 60
      delay: 10

    - name: Run the drills of power loss and killed daemons
      ansible.builtin.import_tasks: tasks/drill.yml
      vars:
        drills: [vip-power, haproxy-kill, keepalived-kill]

    # Its load is wider, and more than two slow cores can serve even with every node up: no client would ever recover.
    - name: Run the drill of a killed LangFlow
      ansible.builtin.import_tasks: tasks/drill.yml
      vars:
        drills: [langflow-kill]
        load: 0.1
