---
- name: Run the failover drills of the daemons that keep state
  hosts: localhost
  gather_facts: false
  # Command output is parsed here, so it must have no colour codes.
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: Run the drills of PostgreSQL, etcd, Valkey and MinIO
      ansible.builtin.import_tasks: ../shared/tasks/drills.yml
      vars:
        drills: [primary-power, postgres-kill, patroni-kill, switchover, switchover-power, replication-cut, etcd-one, valkey-kill,
                 valkey-switchover, store-kill]

    - name: Check that Patroni's corrections are on
      ansible.builtin.assert:
        that: (settled.stdout | from_json).nodes | map(attribute='patroni_corrections_off') | unique == [[]]
