---
# Runs on the remaining members, one at a time; later members find nothing left to do. Parameter: etcd_former_members.
- name: Check whether this etcd member has data
  ansible.builtin.stat:
    path: "{{ etcd_data_dir }}/member/wal"
  register: __etcd_data

- name: List the etcd members
  ansible.builtin.command:
    cmd: etcdctl member list --write-out=json
  environment: "{{ __etcd_own_environment }}"
  register: __etcd_list
  changed_when: false
  check_mode: false
  when: __etcd_data.stat.exists

# Retried, because etcd refuses a removal for five seconds after another member connects or disconnects.
- name: Remove the departing etcd members
  ansible.builtin.command:
    cmd: etcdctl member remove {{ '%x' | format(item.ID | int) }}
  environment: "{{ __etcd_own_environment }}"
  register: __etcd_removed
  changed_when: true
  until: __etcd_removed.rc == 0
  retries: 15
  delay: 2
  loop: >-
    {{ (__etcd_list.stdout | default('{"members": []}', true) | from_json).members
       | selectattr('name', 'defined') | selectattr('name', 'in', etcd_former_members) }}
  loop_control:
    label: "{{ item.name }}"
  when:
    - __etcd_data.stat.exists
    - not ansible_check_mode
