---
- name: Add this node to the etcd cluster
  ansible.builtin.command:
    cmd: etcdctl member add {{ etcd_node_name }} --peer-urls={{ __etcd_peer_url }}
  environment: "{{ __etcd_other_members_environment }}"
  register: __etcd_add
  changed_when: true
  until: __etcd_add.rc == 0
  retries: 15
  delay: 2
  # A member that was added but never started has no name yet, and can be reused.
  when: >-
    (__etcd_cluster.stdout | from_json).members | rejectattr('name', 'defined')
    | selectattr('peerURLs', 'contains', __etcd_peer_url) | length == 0

- name: List the etcd members
  ansible.builtin.command:
    cmd: etcdctl member list --write-out=json
  environment: "{{ __etcd_other_members_environment }}"
  register: __etcd_list
  changed_when: false

- name: Write the etcd bootstrap settings for joining
  ansible.builtin.template:
    src: bootstrap.env.j2
    dest: /etc/etcd/bootstrap.env
    owner: root
    group: root
    mode: "0644"
  vars:
    __etcd_initial_state: existing
    __etcd_initial_cluster: >-
      {%- set peers = [] -%}
      {%- for member in (__etcd_list.stdout | from_json).members -%}
      {%- for url in member.peerURLs -%}
      {{ peers.append((member.name | default(etcd_node_name, true)) ~ '=' ~ url) or '' }}
      {%- endfor -%}
      {%- endfor -%}
      {{ peers | join(',') }}

- name: Start the new etcd member
  systemd_unit:
    name: etcd.service
    state: restarted
    enabled: true
    daemon_reload: true
    no_block: true

- name: Wait until the new etcd member is healthy
  ansible.builtin.command:
    cmd: etcdctl endpoint health
  environment: "{{ __etcd_own_environment }}"
  register: __etcd_health
  changed_when: false
  until: __etcd_health.rc == 0
  retries: "{{ etcd_wait_seconds | int // 2 }}"
  delay: 2
