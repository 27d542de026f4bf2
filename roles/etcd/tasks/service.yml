---
# Only a member without data has anything to decide. The others keep the identity that is in their data, whatever
# the inventory says.
- name: Ask the other members whether the cluster is there already
  ansible.builtin.command:
    cmd: etcdctl member list --write-out=json
  environment: "{{ __etcd_other_members_environment }}"
  register: __etcd_cluster
  check_mode: false
  changed_when: false
  failed_when: false
  when:
    - not __etcd_data.stat.exists
    - etcd_members | length > 1

# An empty member that founded a cluster of the same name would be taken by the others, once they are back, for the one that
# knows what it had acknowledged to them.
- name: Without an answer, see whether another member has data
  ansible.builtin.stat:
    path: "{{ etcd_data_dir }}/member/wal"
  delegate_to: "{{ item.name }}"
  loop: "{{ etcd_members | rejectattr('name', 'eq', etcd_node_name) }}"
  loop_control:
    label: "{{ item.name }}"
  register: __etcd_others
  check_mode: false
  ignore_unreachable: true
  when:
    - not __etcd_data.stat.exists
    - __etcd_cluster.rc | default(1) != 0

- name: Refuse to found a cluster while a member may hold the old one
  ansible.builtin.assert:
    that: __etcd_in_doubt | length == 0
    fail_msg: >-
      etcd_members: none of them answers, and {{ __etcd_in_doubt | join(', ') }} has data in {{ etcd_data_dir }}, or could not be asked.
      Bring a majority of the members back with their disks, then run this again. If there never was a cluster (a first deployment
      that got stuck), remove that directory there.
    quiet: true
  when: __etcd_others.results is defined
  vars:
    __etcd_in_doubt: >-
      {{ (__etcd_others.results | selectattr('unreachable', 'defined') | selectattr('unreachable')
          + __etcd_others.results | selectattr('stat', 'defined') | selectattr('stat.exists')) | map(attribute='item.name') | list }}

- name: Found a cluster
  ansible.builtin.template:
    src: bootstrap.env.j2
    dest: /etc/etcd/bootstrap.env
    owner: root
    group: root
    mode: "0644"
  vars:
    __etcd_initial_state: new
    __etcd_initial_cluster: "{{ __etcd_all_peers }}"
  when:
    - not __etcd_data.stat.exists
    - __etcd_cluster.rc | default(1) != 0

# Known by its name, but its data is gone: the node was replaced. A member must not come back with less than it
# acknowledged, so the old identity goes; those of all empty members before any joins, for etcd adds nobody while it misses one.
- name: Remove the member that lost its data
  ansible.builtin.command:
    cmd: etcdctl member remove {{ '%x' | format(item.ID | int) }}
  environment: "{{ __etcd_other_members_environment }}"
  changed_when: true
  throttle: 1
  loop: >-
    {{ (__etcd_cluster.stdout | default('{"members": []}', true) | from_json).members
       | selectattr('name', 'defined') | selectattr('name', 'eq', etcd_node_name) }}
  loop_control:
    label: "{{ item.name }}"
  when:
    - not __etcd_data.stat.exists
    - not ansible_check_mode

# One after the other: etcd refuses the next member until the one before has started.
- name: Join the cluster that is there
  ansible.builtin.include_tasks: join.yml
  loop: "{{ etcd_members | map(attribute='name') }}"
  loop_control:
    loop_var: __etcd_joining
  when:
    - __etcd_joining == etcd_node_name
    - not __etcd_data.stat.exists
    - __etcd_cluster.rc | default(1) == 0
    - not ansible_check_mode

# The unit reports ready once there is quorum. Not to wait for that here is what lets the members start in any order.
- name: Start etcd
  systemd_service:
    name: etcd.service
    state: started
    enabled: true
    daemon_reload: true
    no_block: true

- name: Wait until this member answers with a quorum behind it
  ansible.builtin.command:
    cmd: etcdctl endpoint health
  environment: "{{ __etcd_own_environment }}"
  register: __etcd_health
  check_mode: false
  changed_when: false
  until: __etcd_health.rc == 0
  retries: "{{ etcd_wait_seconds | int // 2 }}"
  delay: 2
  when: not ansible_check_mode
