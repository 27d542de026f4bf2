---
# Only a member without data must choose between bootstrapping and joining. The others keep the identity in their data, regardless of the inventory.
- name: Query the other members for an existing etcd cluster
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

# If an empty member bootstrapped a cluster of the same name, returning members would mistake it for the old member and assume that it still has the
# entries it acknowledged.
- name: Check the other etcd members for data if none answers
  ansible.builtin.stat:
    path: "{{ etcd_data_dir }}/member/wal"
  delegate_to: "{{ item.name | inventory_name(hostvars) }}"
  loop: "{{ etcd_members | rejectattr('name', 'eq', etcd_node_name) }}"
  loop_control:
    label: "{{ item.name }}"
  register: __etcd_others
  check_mode: false
  ignore_unreachable: true
  when:
    - not __etcd_data.stat.exists
    - __etcd_cluster.rc | default(1) != 0

- name: Refuse to bootstrap etcd while another member may have data
  ansible.builtin.assert:
    that: __etcd_in_doubt | length == 0
    fail_msg: >-
      etcd_members: no member answers, and {{ __etcd_in_doubt | join(', ') }} has data in {{ etcd_data_dir }} or is unreachable. Bring a majority
      of the members back with their disks, then run this playbook again. If a first deployment got stuck and never formed a cluster, remove that
      directory on those nodes.
    quiet: true
  when: __etcd_others.results is defined
  vars:
    __etcd_in_doubt: >-
      {{ (__etcd_others.results | selectattr('unreachable', 'defined') | selectattr('unreachable')
          + __etcd_others.results | selectattr('stat', 'defined') | selectattr('stat.exists')) | map(attribute='item.name') | list }}

- name: Write the bootstrap settings for a new etcd cluster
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

# A listed member without data is a replaced node. It must not return with less than it acknowledged, so its old identity is removed. All empty
# members are removed before any joins, because etcd adds no member while one is down.
- name: Remove the old identity of an etcd member without data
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

# One at a time, because etcd refuses a new member until the previous one has started.
- name: Join the existing etcd cluster
  ansible.builtin.include_tasks: join.yml
  loop: "{{ etcd_members | map(attribute='name') }}"
  loop_control:
    loop_var: __etcd_joining
  when:
    - __etcd_joining == etcd_node_name
    - not __etcd_data.stat.exists
    - __etcd_cluster.rc | default(1) == 0
    - not ansible_check_mode

# The unit becomes ready only with quorum. no_block lets the members start in any order.
- name: Start etcd
  systemd_unit:
    name: etcd.service
    state: started
    enabled: true
    daemon_reload: true
    no_block: true

- name: Wait until this etcd member has quorum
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
