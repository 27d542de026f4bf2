---
# Those that need neither minutes nor a quiet machine; `make drills` runs all of them.
- name: Put the cluster under faults
  hosts: localhost
  gather_facts: false
  # What is read from the output of other commands must be plain.
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    # Two cores carry all three nodes, and one that starts gets what the others leave. With a fifth of the clients and a third of the
    # processors' time taken away, it was not back in five minutes and requests timed out everywhere: the drill measured the machine.
    load: 0.1
  tasks:
    # `make test` runs other checks beside the playbooks. They would take the processors from the nodes whose clients are timed.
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
      retries: 30
      delay: 10

    # A machine that boots takes nothing from the others. Here it took a third of both cores, and their clients saw a second gap.
    - name: Cut the power of a node that gives way to the others
      vars:
        holder: "lfha-molecule-{{ scenario }}-{{ (settled.stdout | from_json).summary.vip_owners | first }}"
      block:
        - name: Make its share small
          ansible.builtin.command:
            argv: [docker, update, --cpu-shares=400, "{{ holder }}"]
          changed_when: true

        - name: Cut it
          ansible.builtin.import_tasks: tasks/drill.yml
          vars:
            drills: [vip-power]
      always:
        - name: Give it its share again
          ansible.builtin.command:
            argv: [docker, update, --cpu-shares=1024, "{{ holder }}"]
          changed_when: true

    - name: Kill daemons
      ansible.builtin.import_tasks: tasks/drill.yml
      vars:
        drills: [haproxy-kill, keepalived-kill, langflow-kill]
