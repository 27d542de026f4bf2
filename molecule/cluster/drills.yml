---
# Only the short drills that tolerate a busy host. `make drills` runs all of them.
- name: Run a rolling restart and fault drills on the cluster
  hosts: localhost
  gather_facts: false
  # Command output is parsed here, so it must have no colour codes.
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
  vars_files: [../shared/vars/operator.yml]
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Upload a document on the Knowledge page, for tests/test_document.py
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/lab_knowledge.py"]
      changed_when: true

    # Two nodes show the handover, and each takes minutes on a slow host. The scenario `runs` restarts all three.
    - name: Restart two LangFlow nodes in turn under runs of 30 s
      ansible.builtin.include_tasks: ../shared/tasks/under_load.yml
      vars:
        work:
          name: "`site.yml`: a changed LangFlow setting"
          first: [[cp, "{{ scenario_directory }}/vars/setting.yml", "{{ inventory }}/group_vars/all/"]]
          options: [--run-seconds=30, --safety-only]
          run: [site.yml, --tags=langflow, "--limit=!n1"]

    # Ad hoc commands and testinfra run without Mitogen, and ansible-core 2.19 cannot give sudo-rs a password.
    - name: Return to root's login
      ansible.builtin.file:
        path: "{{ inventory }}/group_vars/all/account.yml"
        state: absent

    - name: Check that both LangFlow processes have the new setting
      ansible.builtin.command:
        argv:
          - ansible
          - --inventory={{ inventory }}
          - --become
          - --module-name=ansible.builtin.shell
          - --args=grep -qz ^ROLLING_RESTART= /proc/$(systemctl show -P MainPID langflow)/environ
          - langflow:!n1
      changed_when: false

    - name: Run the drills of power loss, killed daemons and a careless flow
      ansible.builtin.import_tasks: ../shared/tasks/drills.yml
      vars:
        # The careless runs outlive their drill by minutes, so it comes last.
        drills: [vip-power, haproxy-kill, keepalived-kill, careless-flow]
