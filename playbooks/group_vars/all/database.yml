---
# --- etcd, postgresql ---
etcd_members: "{{ __members.etcd }}"
etcd_node_name: "{{ __name }}"
etcd_address: "{{ __address }}"
etcd_cluster_token: "{{ __site_name }}"
# The second URL serves only metrics and requires a site certificate, so Prometheus needs no access to etcd's keys.
etcd_metrics_urls: "{{ ['http://127.0.0.1:2381'] + (['https://%s:2381' | format(__bracketed)] if __monitored else []) }}"
postgresql_members: "{{ __members.postgresql }}"
postgresql_node_name: "{{ __name }}"
postgresql_address: "{{ __address }}"
postgresql_scope: "{{ __site_name }}"
postgresql_remote_members: "{{ __peer.members.postgresql if __paired else [] }}"
postgresql_begins_as_standby: "{{ __paired and first_writing_site != __site_name }}"
postgresql_pre_promote: "{{ '/usr/local/lib/langflow-ha/site-permit promote 8' if __paired else '' }}"
postgresql_before_hand_over: "{{ playbook_dir }}/tasks/pause_requests.yml"
postgresql_after_hand_over: "{{ playbook_dir }}/tasks/resume_requests.yml"
postgresql_etcd_hosts: "{{ __members.etcd | map(attribute='address') | map('regex_replace', '$', ':2379') | list }}"
# Patroni must not wait for a timeout on a lost host's etcd member, or fast failover would gain nothing.
postgresql_etcd_own_member_alone: "{{ __fast_failover }}"
# pg_rewind can leave a standby with its own copy of the segment in which a timeline ended. If that standby is promoted, pgBackRest rejects the
# copy with code 45, which would block the archive for ever. No restore needs it, so that error is ignored for earlier timelines.
postgresql_archive_command: "{{ __archive_push if backup_enabled else '' }}"
__archive_push: >-
  pgbackrest --stanza={{ backup_site_name }} archive-push %p || { [ $? = 45 ] && [ "$(ls pg_wal/*.history | tail -n 1)" ">" %p ]; }
postgresql_writable_paths: "{{ [backup_directory] if __backup_target == 'directory' else [] }}"
postgresql_superuser_password: "{{ secret_postgresql_superuser_password }}"
postgresql_replication_password: "{{ secret_postgresql_replication_password }}"
postgresql_rewind_password: "{{ secret_postgresql_rewind_password }}"
postgresql_rest_password: "{{ secret_patroni_rest_password }}"
# PgBouncer connects from this node's own address.
postgresql_client_networks: "{{ (__langflow_networks + ([__address ~ '/32'] if __pgbouncer_open else [])) | unique }}"
__langflow_networks: "{{ __members.langflow | map(attribute='address') | map('regex_replace', '$', '/32') | list }}"
# The owner is `langflow`. The login role changes with each new password, so the previous login works until all clients have switched.
__database_login: >-
  {{ external_database_user | default('langflow') if __external_database else database_login | default('langflow') }}
postgresql_roles: "{{ [__database_owner] + ([__database_login_role] if __database_login != 'langflow' else []) + __tenant_roles }}"
__database_owner:
  name: langflow
  password: "{{ secret_langflow_database_password if __database_login == 'langflow' else '' }}"
  configuration: "{{ postgresql_application_configuration }}"
__database_login_role:
  name: "{{ __database_login }}"
  password: "{{ secret_langflow_database_password }}"
  acts_as: langflow
  configuration: "{{ postgresql_application_configuration }}"
postgresql_databases: "{{ __first_databases + __tenant_databases }}"
__first_databases:
  - {name: langflow, owner: langflow}
  - {name: langflow_kb, owner: langflow, extensions: [vector]}

# --- valkey ---
valkey_members: "{{ __members.valkey }}"
valkey_address: "{{ __address }}"
valkey_password: "{{ secret_valkey_password }}"
valkey_former_password: "{{ secret_valkey_password_former | default('') }}"
