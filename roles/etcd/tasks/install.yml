---
- name: Validate the etcd settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ etcd_members | length in [1, 3, 5] }}"
      message: >-
        etcd_members has {{ etcd_members | length }} members. An even number tolerates no more failures than the odd number below it, and more
        than five members slow every write: use 1, 3 or 5.
    - that: "{{ etcd_members | selectattr('name', 'eq', etcd_node_name) | map(attribute='address') | list == [etcd_address] }}"
      message: >-
        etcd_members does not list etcd_node_name={{ etcd_node_name }} with etcd_address={{ etcd_address }} exactly once: correct the list.
    - that: "{{ etcd_election_timeout_ms >= 5 * etcd_heartbeat_interval_ms }}"
      message: >-
        etcd_election_timeout_ms={{ etcd_election_timeout_ms }} is below five heartbeats of {{ etcd_heartbeat_interval_ms }} ms:
        use ten times etcd_heartbeat_interval_ms.
  loop_control:
    label: "{{ item.message | truncate(40) }}"

# policy-rc.d stops the package from starting etcd with its default settings.
- name: Install etcd without starting the service
  ansible.builtin.apt:
    name: "{{ etcd_packages }}"
    state: present
    install_recommends: false
    update_cache: true
    cache_valid_time: 3600
    policy_rc_d: 101
    lock_timeout: 600
  when: etcd_packages is not subset(ansible_facts['packages'] | default({}))

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Check whether etcd is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/etcd.service
  register: __etcd_unit
  when: ansible_check_mode

- name: Check whether this etcd member has data
  ansible.builtin.stat:
    path: "{{ etcd_data_dir }}/member/wal"
  register: __etcd_data

- name: Check whether etcd is already running
  ansible.builtin.command:
    cmd: systemctl status etcd.service
  register: __etcd_active
  check_mode: false
  changed_when: false
  failed_when: false
