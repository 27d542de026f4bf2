---
# Sentinel chooses the new master. Nothing happens on a replica.
- name: Read this member's Valkey role
  ansible.builtin.import_tasks: role.yml

- name: Switch over the Valkey master
  when:
    - __valkey_is_master
    - valkey_members | length > 1
    - not ansible_check_mode
  block:
    - name: Move the Valkey writes to another member
      block:
        - name: Run the tasks that precede the Valkey switchover
          ansible.builtin.include_tasks: "{{ valkey_before_hand_over }}"
          when: valkey_before_hand_over | length > 0

        - name: Ask Sentinel to promote a replica
          ansible.builtin.command:
            cmd: "{{ __valkey_local_sentinel }} sentinel failover {{ valkey_master_name }}"
          register: __valkey_failover
          changed_when: true
          until:
            - __valkey_failover.rc == 0
            - __valkey_failover.stdout is match('OK') or 'INPROG' in __valkey_failover.stdout
          retries: 30
          delay: 1

        - name: Wait until Sentinel names another master
          ansible.builtin.command:
            cmd: "{{ __valkey_local_sentinel }} sentinel get-master-addr-by-name {{ valkey_master_name }}"
          register: __valkey_successor
          changed_when: false
          until:
            - __valkey_successor.rc == 0
            - __valkey_successor.stdout_lines | first | default(valkey_address) != valkey_address
          retries: 30
          delay: 1

        - name: Wait until the new Valkey master accepts writes
          ansible.builtin.command:
            cmd: "{{ __valkey_ask }} -h {{ __valkey_successor.stdout_lines | first }} -p {{ valkey_tls_port }} info replication"
          register: __valkey_info
          changed_when: false
          until: >-
            __valkey_info.rc == 0 and 'role:master' in __valkey_info.stdout
            and (__valkey_info.stdout | regex_findall('good_slaves:([0-9]+)') + ['0']) | first | int >= valkey_min_replicas_to_write | int
          retries: 30
          delay: 1
      always:
        - name: Run the tasks that follow the Valkey switchover
          ansible.builtin.include_tasks: "{{ valkey_after_hand_over }}"
          when: valkey_after_hand_over | length > 0

    # Sentinel demotes the old master 10 s after the switchover. Clients do not need to wait for that.
    - name: Wait until the old Valkey master is a synchronized replica
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} info replication"
      register: __valkey_info
      changed_when: false
      until:
        - __valkey_info.rc == 0
        - "'master_link_status:up' in __valkey_info.stdout"
      retries: 60
      delay: 1
