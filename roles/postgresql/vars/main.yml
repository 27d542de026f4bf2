---
__postgresql_host: "{{ postgresql_address | url_host }}"
__postgresql_rest_url: "https://{{ __postgresql_host }}:{{ postgresql_rest_port }}"
__postgresql_member_urls: >-
  {{ postgresql_members | member_urls(postgresql_rest_port) | map(attribute='url') | list }}
__postgresql_bin_dir: "/usr/lib/postgresql/{{ postgresql_version }}/bin"
# Parent of the data directory, which also holds its copies: Patroni moves a broken one aside, and a restore builds a new one.
# Empty if the data is below /var/lib/postgresql, which Debian's package creates.
__postgresql_elsewhere: >-
  {{ '' if postgresql_data_dir.startswith('/var/lib/postgresql/') else postgresql_data_dir | dirname }}
__postgresql_own_users:
  - {name: "{{ postgresql_superuser_name }}", password: "{{ postgresql_superuser_password }}"}
  - {name: "{{ postgresql_replication_name }}", password: "{{ postgresql_replication_password }}"}
  - {name: "{{ postgresql_rewind_name }}", password: "{{ postgresql_rewind_password }}"}
__postgresql_owners: "{{ postgresql_roles | rejectattr('acts_as', 'defined') | map(attribute='name') | list }}"
__postgresql_logins: "{{ postgresql_roles | selectattr('password') | map(attribute='name') | list }}"
__postgresql_commit: "-c synchronous_commit={{ 'local' if postgresql_standbys_stopped | bool else 'on' }}"
# Keeps statements with passwords out of the server log, even when they are slow or fail.
__postgresql_quietly:
  PGOPTIONS: >-
    -c password_encryption=scram-sha-256 -c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic
    {{ __postgresql_commit }}
# Only for the bootstrap. As a setting that the role maintains, it would demote a promoted site.
__postgresql_first_source: >-
  {{ {'standby_cluster': {'host': postgresql_remote_members | map(attribute='address') | join(','), 'port': postgresql_port}}
     if postgresql_begins_as_standby else {} }}
__postgresql_tries: "{{ postgresql_wait_seconds | int // 2 }}"
# From the response that role.yml registers.
__postgresql_leads: "{{ (__postgresql_role.json | default({})).role | default('') in ['primary', 'master', 'standby_leader'] }}"
# From the file that hand_over.yml reads.
__postgresql_drains: >-
  {{ 'open_transactions' in ((__postgresql_corrections.content | default('') | b64decode or '{}') | from_json).get('on', []) }}
# From the response that dynamic_config.yml registers: the parameters with a pending restart.
__postgresql_waiting: "{{ (__postgresql_member.json | default({})).pending_restart_reason | default({}) }}"
# A standby cannot start with lower values than its leader, and the leader switches over before it restarts. A rolling restart cannot lower these.
__postgresql_lowered: >-
  {%- set lowered = [] -%}
  {%- for name in ['max_connections', 'max_locks_per_transaction', 'max_prepared_transactions', 'max_wal_senders', 'max_worker_processes']
      if name in __postgresql_waiting and __postgresql_waiting[name].new_value | int < __postgresql_waiting[name].old_value | int -%}
  {%- set _ = lowered.append(name) -%}
  {%- endfor -%}
  {{ lowered }}
# Both are Unix times. Only restart.yml registers and uses them.
__postgresql_unit_is_newer: >-
  {{ __postgresql_written.stat.mtime | default(0) > __postgresql_started.stat.mtime | default(0) }}
__postgresql_own_etcd: >-
  {{ postgresql_etcd_hosts | select('match', '^' ~ (__postgresql_host | regex_escape) ~ ':') | list }}
# This node's own member first, the others in the given order.
__postgresql_etcd_hosts: >-
  {{ __postgresql_own_etcd
     + (postgresql_etcd_hosts | reject('match', '^' ~ (__postgresql_host | regex_escape) ~ ':') | list) }}
# From the responses that primary.yml registers.
__postgresql_is_primary: >-
  {{ (__postgresql_answers.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200)
      | map(attribute='item') | list) == [__postgresql_rest_url] }}

# community.postgresql 5 deprecates the option `groups` for `memberships`, which version 4 lacks.
__postgresql_has_memberships: "{{ lookup('community.general.collection_version', 'community.postgresql') is version('5', '>=') }}"
