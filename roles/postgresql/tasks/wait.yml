---
# The time to clone depends on the database's size, so postgresql_wait_seconds applies only to the other waits.
- name: Wait until this PostgreSQL member is running or cloning the database
  ansible.builtin.uri: &member
    url: "{{ __postgresql_rest_url }}/patroni"
    ca_path: "{{ postgresql_tls_ca_file }}"
    status_code: [200, 503]
  register: __postgresql_copy
  until: (__postgresql_copy.json | default({})).state | default('') in ['running', 'creating replica']
  retries: "{{ __postgresql_tries }}"
  delay: 2

- name: Wait until this PostgreSQL member has cloned the database
  ansible.builtin.uri: *member
  register: __postgresql_copy
  until: (__postgresql_copy.json | default({})).state | default('creating replica') != 'creating replica'
  retries: 8640 # a day
  delay: 10
  when: __postgresql_copy.json.state == 'creating replica'

- name: Wait until this PostgreSQL member is the leader or streaming
  ansible.builtin.uri: *member
  register: __postgresql_member
  until: >-
    __postgresql_member.json is defined and __postgresql_member.json.state == 'running'
    and (__postgresql_member.json.role in ['primary', 'master', 'standby_leader']
         or __postgresql_member.json.replication_state | default('') == 'streaming')
  retries: "{{ __postgresql_tries }}"
  delay: 2

# A cluster cannot fail over until it has a synchronous standby. A single-member cluster has none to wait for.
- name: Wait until the PostgreSQL cluster has a leader and a synchronous standby
  ansible.builtin.uri:
    url: "{{ __postgresql_rest_url }}/cluster"
    ca_path: "{{ postgresql_tls_ca_file }}"
  register: __postgresql_cluster
  until: >-
    __postgresql_cluster.json is defined
    and __postgresql_cluster.json.members | selectattr('role', 'in', ['leader', 'standby_leader']) | length == 1
    and (__postgresql_cluster.json.members | length == 1
         or __postgresql_cluster.json.members | selectattr('role', 'eq', 'standby_leader') | length == 1
         or __postgresql_cluster.json.members | selectattr('role', 'in', ['sync_standby', 'quorum_standby']) | length > 0)
  retries: "{{ __postgresql_tries }}"
  delay: 2
