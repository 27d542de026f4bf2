---
# --- health agent ---
__is:
  balancer: "{{ 'balancer' in group_names }}"
  langflow: "{{ 'langflow' in group_names }}"
  etcd: "{{ 'etcd' in group_names }}"
  postgresql: "{{ 'postgresql' in group_names }}"
  valkey: "{{ 'valkey' in group_names }}"
  minio: "{{ __name in __members.minio | map(attribute='name') }}"
  nfs_server: "{{ __name in __members.nfs_server | map(attribute='name') }}"
  monitoring: "{{ 'monitoring' in group_names }}"
health_agent_node_name: "{{ __name }}"
health_agent_address: "{{ __address }}"
health_agent_members: "{{ __members.cluster }}"
health_agent_vip_addresses: "{{ __vip_addresses if __is.balancer else [] }}"
health_agent_vip_interface: "{{ keepalived_interface if __is.balancer else '' }}"
health_agent_haproxy_live_url: "{{ 'http://127.0.0.1:8404/live' if __is.balancer else '' }}"
health_agent_haproxy_usable_url: "{{ 'http://127.0.0.1:8404/usable' if __is.balancer else '' }}"
health_agent_haproxy_whole_url: "{{ 'http://127.0.0.1:8404/whole' if __is.balancer else '' }}"
health_agent_langflow_memory_high: "{{ langflow_memory_high | default('3G') }}"
health_agent_langflow_graceful_timeout: "{{ langflow_graceful_timeout | default(langflow_run_timeout_seconds | default(300)) }}"
health_agent_langflow_start_timeout: "{{ langflow_start_timeout | default(420) }}"
health_agent_runs_url: "{{ 'http://127.0.0.1:7953/status' if __is.langflow else '' }}"
health_agent_langflow_ready_url: "{{ 'http://' ~ __address ~ ':7860/health_check' if __is.langflow else '' }}"
# The Prometheus client answers this path without collecting metrics.
health_agent_langflow_metrics_url: "{{ 'http://127.0.0.1:9190/favicon.ico' if __is.langflow else '' }}"
health_agent_langflow_worker_timeout: "{{ langflow_worker_timeout | default(langflow_run_timeout_seconds | default(300)) }}"
health_agent_backends: >-
  {{ ([{'name': 'postgresql', 'kind': 'tcp', 'address': '127.0.0.1', 'port': 5431}]
      + ([{'name': 'valkey', 'kind': 'resp', 'address': '127.0.0.1', 'port': 6379}] if __members.valkey else []))
     if __is.langflow else [] }}
health_agent_share_directory: "{{ __share_directory if __is.langflow and __storage == 'nfs' else '' }}"
# Only while the feature is on, because a stopped unit may remain after it is turned off.
health_agent_report_feature_units: >-
  {{ (['langflow-ha-pooler.service'] if __pgbouncer and __is.postgresql else [])
     + (['langflow-ha-sso.service'] if __sso and __is.balancer else []) }}
health_agent_report_certificates: >-
  {{ ['/etc/langflow-ha/tls/node.crt'] + (['/etc/langflow-ha/tls/edge.pem'] if __is.balancer else []) }}
health_agent_report_patroni_url: "{{ backup_patroni_url if __is.postgresql else '' }}"
health_agent_report_etcd_url: "{{ 'https://' ~ __address ~ ':2379/health' if __is.etcd else '' }}"
health_agent_report_minio_url: "{{ 'https://' ~ __address ~ ':9000' if __is.minio else '' }}"
health_agent_report_langflow_version_url: "{{ 'http://' ~ __address ~ ':7860/api/v1/version' if __is.langflow else '' }}"
health_agent_report_haproxy_socket: "{{ '/run/haproxy/admin.sock' if __is.balancer else '' }}"
health_agent_report_backup_file: >-
  {{ backup_work_directory | default('/var/lib/langflow-ha-backup') ~ '/status.json'
     if backup_enabled and __runs_database_jobs else '' }}
health_agent_report_data_directories: >-
  {{ ([postgresql_data_dir | default('/var/lib/postgresql')] if __is.postgresql else [])
     + (minio_drives | default(['/var/lib/minio']) if __is.minio else []) }}
health_agent_report_valkey_address: "{{ __address if __is.valkey else '' }}"
health_agent_report_valkey_password: "{{ secret_valkey_password if __is.valkey else '' }}"

# --- fast failover: needs three members, or the survivors have no majority ---
__fast_failover: >-
  {{ (fast_failover | default(true) | bool) and __members.etcd | length >= 3 and __members.cluster | length >= 3 }}
fast_failover_enabled: "{{ __fast_failover }}"
fast_failover_has_database: "{{ __is.postgresql }}"
fast_failover_node_name: "{{ __name }}"
fast_failover_address: "{{ __address }}"
fast_failover_members: "{{ __members.cluster }}"
fast_failover_hosts: >-
  {%- set hosts = [] -%}
  {%- for member in __members.postgresql -%}
  {%- set further = hostvars[member.name | inventory_name(groups['postgresql'])].cluster_further_addresses | default([]) | as_list -%}
  {{- hosts.append({'name': member.name, 'addresses': [member.address] + further}) -}}
  {%- endfor -%}
  {{- hosts -}}
fast_failover_scope: "{{ __site_name }}"
__metrics_addresses: "{{ ['127.0.0.1'] + ([__address] if __monitored else []) }}"
fast_failover_listen_addresses: "{{ __metrics_addresses }}"
