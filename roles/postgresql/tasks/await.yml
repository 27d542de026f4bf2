---
# Run after a restart or reboot. The next member may be stopped only when all members have caught up.
- name: Wait until this PostgreSQL member is ready and the cluster has a synchronous standby
  ansible.builtin.import_tasks: wait.yml

# Patroni reports "unknown" for a member whose WAL position it has not read yet.
- name: Wait until no PostgreSQL member lags
  ansible.builtin.uri:
    url: "{{ __postgresql_rest_url }}/cluster"
    ca_path: "{{ postgresql_tls_ca_file }}"
  register: __postgresql_cluster
  until: >-
    __postgresql_cluster.json is defined
    and __postgresql_cluster.json.members | map(attribute='lag', default=0) | select('eq', 'unknown') | length == 0
    and __postgresql_cluster.json.members | map(attribute='lag', default=0) | map('int') | max <= postgresql_behind_bytes
  retries: "{{ __postgresql_tries }}"
  delay: 2
