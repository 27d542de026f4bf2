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
      ansible.builtin.command:
        cmd: "{{ __valkey_switchover }}"
      register: __valkey_moved
      changed_when: true
      until: __valkey_moved.rc == 0
      retries: 10
      delay: 3

    # A restart of this Sentinel before that would abandon the switchover.
    - name: Wait until Sentinel has finished the switchover
      ansible.builtin.command:
        cmd: "{{ __valkey_local_sentinel }} sentinel master {{ valkey_master_name }}"
      register: __valkey_successor
      changed_when: false
      until:
        - __valkey_successor.rc == 0
        - "'ip' in __valkey_successor.stdout_lines and valkey_address not in __valkey_successor.stdout_lines"
      retries: 30
      delay: 1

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
