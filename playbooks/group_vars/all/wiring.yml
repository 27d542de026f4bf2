---
# Maps the inventory's groups and site variables (docs/reference.md) to role variables, so that roles need no group names.
# Operators can also set role variables that are not wired here. Values here follow from the topology and override the inventory's
# `all` group on purpose. So never define an operator's variable here: read it with `default()`.

# The kit's root directory. A playbook outside playbooks/ must set this itself.
__project: "{{ playbook_dir }}/.."

# The large files are compressed already. Compressing a bundle again costs a minute of CPU for each node.
mitogen_ssh_compression: false

# --- the topology ---
__address: "{{ cluster_address | default(ansible_host) }}"
# site.yml keeps the value as a fact: otherwise every task of every host would read the variables of all hosts.
__members: "{{ __members_of_inventory }}"
__members_of_inventory:
  cluster: "{{ groups['cluster'] | default([]) | cluster_members(hostvars) }}"
  balancer: "{{ groups['balancer'] | default([]) | cluster_members(hostvars) }}"
  langflow: "{{ groups['langflow'] | default([]) | cluster_members(hostvars) }}"
  etcd: "{{ groups['etcd'] | default([]) | cluster_members(hostvars) }}"
  postgresql: "{{ groups['postgresql'] | default([]) | cluster_members(hostvars) }}"
  valkey: "{{ groups['valkey'] | default([]) | cluster_members(hostvars) }}"
  minio: "{{ (groups['minio'] | default([]) if __storage == 'minio' else []) | cluster_members(hostvars) }}"
  nfs_server: "{{ (groups['nfs_server'] | default([]) if __storage == 'nfs' else []) | cluster_members(hostvars) }}"
  monitoring: "{{ groups['monitoring'] | default([]) | cluster_members(hostvars) }}"
# Hosts to be removed (playbooks/remove_node.yml). They are in no other group, so that no role treats them as members.
__removed: "{{ groups['removed'] | default([]) | cluster_members(hostvars) }}"
__monitored: "{{ __members.monitoring | length > 0 }}"
__bracketed: "{{ '[%s]' | format(__address) if ':' in __address else __address }}"
__storage: "{{ storage_backend | default('minio') }}"
__backup_target: "{{ backup_target | default('none') }}"
__vips: "{{ [vip_ipv4, vip_ipv6 | default('')] | select | list }}"
__vip_addresses: "{{ __vips | map('split', '/') | map('first') | list }}"
__public_name: "{{ vip_fqdn | default('', true) or __vip_addresses[0] }}"
__artefacts: "{{ __project }}/.artefacts"
__operators: "{{ operator_networks | default(['0.0.0.0/0', '::/0']) }}"

# --- runs with --tags or --skip-tags ---
__tags: [base, tls, firewall, etcd, postgresql, valkey, minio, nfs, langflow, haproxy, keepalived, health, backup, monitoring]
# Tools such as Molecule skip tags of their own, which leave nothing out.
__all_tags: "{{ 'all' in ansible_run_tags and not ansible_skip_tags | intersect(__tags + ['tagged', 'untagged']) }}"
__secret_names: "{{ query('ansible.builtin.varnames', '^(secret_.+|database_login)$') | reject('search', '_former$') | sort }}"
# What several components must agree on.
shared_settings_values:
  members: "{{ __members }}"
  virtual IP: "{{ __vips + [__public_name] }}"
  storage: "{{ [__storage, __backup_target] }}"
  upload limit: "{{ langflow_max_upload_megabytes }}"
  fast failover: "{{ __fast_failover }}"
  central logs and traces: "{{ [__central_logs, __traces] }}"
  secrets: "{{ query('ansible.builtin.vars', *__secret_names) | join(' ') | hash('sha256') }}"

# --- base ---
base_apt_mirror: "{{ apt_mirror | default('') }}"
base_apt_security_mirror: "{{ apt_security_mirror | default('') }}"
base_package_archive: >-
  {{ __artefacts ~ '/packages-debian' ~ ansible_facts['distribution_major_version'] ~ '-amd64.tar'
     if packages_from_archive | default(false) | bool else '' }}
base_http_proxy: "{{ http_proxy_url | default('') }}"
base_no_proxy: "{{ no_proxy_hosts | default([]) }}"
base_extra_ca_certificates: "{{ extra_ca_certificates | default([]) }}"
base_time_sync_enabled: "{{ time_sync_enabled | default(true) }}"
base_ntp_servers: "{{ ntp_servers | default([]) }}"
# Includes the public name: the nodes verify the cluster through it, even before it is in DNS.
base_hosts: >-
  {{ __members.cluster
     + ([{'name': __public_name, 'address': __vip_addresses[0]}] if __public_name not in __vip_addresses else []) }}

# --- tls ---
tls_node_name: "{{ inventory_hostname }}"
tls_ca_private_key: "{{ secret_tls_ca_key }}"
tls_subject_alt_names: >-
  {{ ['DNS:' ~ inventory_hostname, 'DNS:localhost', 'IP:' ~ __address, 'IP:127.0.0.1', 'IP:::1']
     + (__vip_addresses | map('regex_replace', '^', 'IP:') | list)
     + (['DNS:' ~ vip_fqdn] if vip_fqdn | default('') and vip_fqdn not in __vip_addresses else []) }}
tls_edge_enabled: "{{ inventory_hostname in groups['balancer'] }}"
tls_edge_certificate_file: "{{ edge_certificate_file | default('') }}"
tls_edge_private_key_file: "{{ edge_private_key_file | default('') }}"
tls_renewal_marks: [certificate_renewed]
tls_address: "{{ __address }}"
tls_shown_at: >-
  {{ ([{'port': 443, 'file': 'edge.pem'}] if __is.balancer else []) + ([{'port': 2379}] if __is.etcd else [])
     + ([{'port': 5432, 'starttls': 'postgres'}, {'port': 8008}] if __is.postgresql else [])
     + ([{'port': 9000}] if __is.minio else []) + ([{'port': 9428}] if log_store_enabled else [])
     + ([{'port': 3000}] if __is.monitoring and grafana_package | default('') else [])
     + ([{'port': 4318}] if trace_collector_store_enabled else [])
     + [{'port': 9100}] }}

# --- firewall: allowed connections ---
__firewall_map:
  # Both ports, because ansible_port may belong to a router that forwards to port 22.
  - {name: ssh, ports: [22, "{{ ansible_port | default(22) }}"], sources: "{{ __operators }}", at: cluster}
  - {name: web, ports: [80, 443], sources: "{{ client_networks | default(['0.0.0.0/0', '::/0']) }}", at: balancer}
  - {name: web from the cluster itself, ports: [80, 443], from: cluster, at: balancer}
  # If the VIP is in a different network from the cluster addresses, nodes connect to it from their addresses in that network.
  - {name: web from beside the virtual IP, ports: [80, 443], sources: "{{ __vips if vip_interface | default('') else [] }}", at: balancer}
  - {name: virtual IP, protocol: vrrp, sources: "{{ __members.balancer | map(attribute='address') }}", at: balancer}
  - {name: langflow from the balancers, ports: [7860], from: balancer, at: langflow}
  - {name: langflow from its peers, ports: [7860], from: langflow, at: langflow}
  - {name: health agents, ports: [7950, 7951], from: cluster, at: cluster}
  - {name: status pages, ports: [7954], from: cluster, at: cluster}
  - {name: etcd clients, ports: [2379], from: postgresql, at: etcd}
  - {name: etcd peers, ports: [2379, 2380], from: etcd, at: etcd}
  - {name: postgresql members, ports: [5432, 8008], from: postgresql, at: postgresql}
  - {name: postgresql clients, ports: [5432, 8008], from: langflow, at: postgresql}
  - {name: valkey members, ports: [6379, 26379], from: valkey, at: valkey}
  - {name: valkey clients, ports: [6379], from: langflow, at: valkey}
  - {name: minio members, ports: [9000], from: minio, at: minio}
  - {name: minio clients, ports: [9000], from: langflow, at: minio}
  - {name: metrics of minio, ports: [9000], from: cluster, at: minio}
  - {name: minio from database nodes, ports: [9000], from: postgresql, at: "{{ 'minio' if __backup_target != 'none' else '' }}"}
  - {name: shared files, ports: [2049], from: langflow, at: nfs_server}
  - {name: shared files for the backups, ports: [2049], from: postgresql, at: nfs_server}
  - {name: metrics, ports: [8404, 8405, 9100, 9190], from: cluster, at: cluster}
  - {name: metrics for Prometheus, ports: [2381, 7952, 7953, 7955, 7956, 7957, 8008, 9121, 9187], from: monitoring, at: cluster}
  - {name: Prometheus and Alertmanager for operators, ports: [9090, 9093], sources: "{{ __operators }}", at: monitoring}
  - {name: Prometheus and Alertmanager for each other, ports: [9090, 9093, 9094], from: monitoring, at: monitoring}
  - {name: Grafana for operators, ports: [3000], sources: "{{ __operators }}", at: "{{ 'monitoring' if grafana_package | default('') else '' }}"}
  - {name: logs from the nodes, ports: [9428], from: cluster, at: "{{ 'monitoring' if __central_logs else '' }}"}
  - {name: logs for operators, ports: [9428], sources: "{{ __operators }}", at: "{{ 'monitoring' if __central_logs else '' }}"}
  - {name: traces from the LangFlow nodes, ports: [4318], from: langflow, at: "{{ 'monitoring' if __traces else '' }}"}
  - {name: Alertmanager for the status pages, ports: [9093], from: balancer, at: monitoring}
firewall_rules: >-
  {%- set rules = [] -%}
  {%- for rule in __firewall_map if inventory_hostname in groups[rule.at] | default([]) -%}
  {%- set sources = rule.sources | default(__members[rule.from | default('cluster')] | map(attribute='address') | list) -%}
  {%- if sources -%}
  {%- set ports = rule.ports | default([]) | map('int') | unique -%}
  {{- rules.append({'name': rule.name, 'protocol': rule.protocol | default('tcp'), 'ports': ports, 'sources': sources}) -}}
  {%- endif -%}
  {%- endfor -%}
  {{- rules -}}

# --- etcd, postgresql ---
etcd_members: "{{ __members.etcd }}"
etcd_node_name: "{{ inventory_hostname }}"
etcd_address: "{{ __address }}"
etcd_cluster_token: "{{ site_name | default('langflow') }}"
# The second URL serves only metrics and requires a site certificate, so Prometheus needs no access to etcd's keys.
etcd_metrics_urls: "{{ ['http://127.0.0.1:2381'] + (['https://%s:2381' | format(__bracketed)] if __monitored else []) }}"
postgresql_members: "{{ __members.postgresql }}"
postgresql_node_name: "{{ inventory_hostname }}"
postgresql_address: "{{ __address }}"
postgresql_scope: "{{ site_name | default('langflow') }}"
postgresql_before_hand_over: "{{ playbook_dir }}/tasks/hold.yml"
postgresql_after_hand_over: "{{ playbook_dir }}/tasks/release.yml"
postgresql_etcd_hosts: "{{ __members.etcd | map(attribute='address') | map('regex_replace', '$', ':2379') | list }}"
# Patroni must not wait for a timeout on a lost host's etcd member, or fast failover would gain nothing.
postgresql_etcd_own_member_alone: "{{ __fast_failover }}"
postgresql_archive_command: "{{ 'pgbackrest --stanza=%s archive-push %%p' | format(backup_site_name) if backup_enabled else '' }}"
postgresql_writable_paths: "{{ [backup_directory] if __backup_target == 'directory' else [] }}"
postgresql_superuser_password: "{{ secret_postgresql_superuser_password }}"
postgresql_replication_password: "{{ secret_postgresql_replication_password }}"
postgresql_rewind_password: "{{ secret_postgresql_rewind_password }}"
postgresql_rest_password: "{{ secret_patroni_rest_password }}"
postgresql_client_networks: "{{ __members.langflow | map(attribute='address') | map('regex_replace', '$', '/32') | list }}"
# The owner is `langflow`. The login role changes with each new password, so the previous login works until all clients have switched.
__database_login: "{{ database_login | default('langflow') }}"
postgresql_roles: "{{ [__database_owner] + ([__database_login_role] if __database_login != 'langflow' else []) }}"
__database_owner:
  name: langflow
  password: "{{ secret_langflow_database_password if __database_login == 'langflow' else '' }}"
  configuration: "{{ postgresql_application_configuration }}"
__database_login_role:
  name: "{{ __database_login }}"
  password: "{{ secret_langflow_database_password }}"
  acts_as: langflow
  configuration: "{{ postgresql_application_configuration }}"
postgresql_databases:
  - {name: langflow, owner: langflow}
  - {name: langflow_kb, owner: langflow, extensions: [vector]}

# --- valkey ---
valkey_members: "{{ __members.valkey }}"
valkey_address: "{{ __address }}"
valkey_password: "{{ secret_valkey_password }}"
valkey_former_password: "{{ secret_valkey_password_former | default('') }}"
valkey_before_hand_over: "{{ postgresql_before_hand_over }}"
valkey_after_hand_over: "{{ postgresql_after_hand_over }}"

# --- langflow and the backend proxy ---
backend_proxy_address: "{{ __address }}"
backend_proxy_postgresql_members: "{{ __members.postgresql }}"
backend_proxy_valkey_members: "{{ __members.valkey }}"
backend_proxy_valkey_password: "{{ secret_valkey_password }}"
backend_proxy_minio_members: "{{ __members.minio }}"
# An operator who accepted the downtime of a MinIO root password rotation need not accept it twice.
minio_accept: "{{ rotate_secrets_accept | default([]) }}"
langflow_address: "{{ __address }}"
langflow_public_url: "https://{{ __public_name }}"
langflow_superuser_password: "{{ secret_langflow_superuser_password }}"
langflow_superuser_former_password: "{{ secret_langflow_superuser_password_former | default('') }}"
# While the database may still be encrypted with the previous key, no other playbook may deploy the new one.
langflow_secret_key: >-
  {{ undef(hint="LangFlow's own key is being changed: run playbooks/rotate_langflow_key.yml first.")
     if secret_langflow_secret_key_former is defined else secret_langflow_secret_key }}
langflow_cache_signing_key: "{{ secret_langflow_cache_signing_key }}"
langflow_database_user: "{{ __database_login }}"
langflow_database_password: "{{ secret_langflow_database_password }}"
# Longer than the backend proxy lets a connection wait for a primary.
langflow_database_connect_timeout: "{{ backend_proxy_database_wait_seconds | default(15) | int + 5 }}"
langflow_max_upload_megabytes: "{{ [haproxy_max_body_bytes | default(268435456) | int // 1048576, 1] | max }}"
langflow_job_queue: "{{ 'redis' if __members.valkey else 'asyncio' }}"
langflow_valkey_password: "{{ secret_valkey_password }}"
langflow_storage: "{{ 'nfs' if __storage == 'nfs' else 's3' }}"
langflow_shared_directory: "{{ __share_directory ~ '/files' if __storage == 'nfs' else '' }}"
langflow_user_id: "{{ shared_files_owner_id | default(860) if __storage == 'nfs' else 0 }}"
langflow_s3_endpoint: "{{ 'https://127.0.0.1:9010' if __storage == 'minio' else external_s3_endpoint | default('') }}"
langflow_s3_region: "{{ external_s3_region | default('us-east-1') }}"
langflow_s3_bucket: "{{ 'langflow' if __storage == 'minio' else external_s3_bucket | default('') }}"
langflow_s3_access_key: "{{ secret_object_store_access_key }}"
langflow_s3_secret_key: "{{ secret_object_store_secret_key }}"

langflow_bundle_directory: "{{ __artefacts }}"
langflow_lock_directory: "{{ inventory_dir }}"
# The inventory for `langflow-ha bundle`, if the site has packages of its own.
__packages_inventory: >-
  {{ ansible_inventory_sources | first
     if groups['langflow'] | default([]) and hostvars[groups['langflow'] | first].langflow_extra_requirements | default([]) else '' }}

# --- the NFS share: from the group nfs_server, from an external server, or already mounted ---
__share_directory: "{{ external_shared_directory | default('') or '/srv/langflow' }}"
nfs_server_address: "{{ __address }}"
# The backups read the share on the database nodes.
nfs_server_clients: "{{ (__members.langflow + __members.postgresql) | map(attribute='address') | unique | list }}"
nfs_server_directory: "{{ nfs_exported_directory | default('/srv/nfs/langflow') }}"
nfs_server_owner_id: "{{ shared_files_owner_id | default(860) }}"
# Database nodes need the share only for backups.
__needs_share: "{{ __storage == 'nfs' and (__is.langflow or (__is.postgresql and __backup_target != 'none')) }}"
nfs_mount_enabled: "{{ __needs_share }}"
nfs_mount_managed: "{{ not external_shared_directory | default('') }}"
nfs_mount_server: >-
  {{ external_nfs_server | default('') or (__members.nfs_server | map(attribute='address') | first | default('')) }}
nfs_mount_export: >-
  {{ external_nfs_export | default('') if external_nfs_server | default('')
     else nfs_exported_directory | default('/srv/nfs/langflow') }}
nfs_mount_directory: "{{ __share_directory }}"
nfs_mount_owner_id: "{{ shared_files_owner_id | default(860) }}"
nfs_mount_before_units: [langflow.service]

# --- minio ---
minio_members: "{{ __members.minio }}"
__minio_release: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/bundle/pins.json') | from_json).minio.version
     | regex_replace('^.*-(....)(..)(..)(..)(..)(..)-.*$', 'DEVELOPMENT.\1-\2-\3T\4-\5-\6Z') }}
minio_binary: "{{ __artefacts }}/minio-{{ __minio_release }}-linux-amd64"
minio_binary_sha256: "{{ lookup('ansible.builtin.file', minio_binary ~ '.sha256').split()[0] }}"
minio_address: "{{ __address }}"
minio_root_password: "{{ secret_minio_root_password }}"
minio_access_key: "{{ secret_object_store_access_key }}"
minio_secret_key: "{{ secret_object_store_secret_key }}"

minio_further_buckets: >-
  {{ [{'name': 'langflow-backup', 'access_key': secret_backup_access_key, 'secret_key': secret_backup_secret_key}]
     if __backup_target == 'minio' else [] }}

# --- backup, restore ---
# Uses a host name, because pgBackRest does not match IP addresses in certificates. Prefers the backend proxy, which finds a live member.
__store_for_databases: >-
  {{ 'https://localhost:9010' if __is.langflow
     else 'https://' ~ (inventory_hostname if __is.minio else (__members.minio | map(attribute='name') | first | default(''))) ~ ':9000' }}
backup_enabled: "{{ __backup_target != 'none' }}"
backup_site_name: "{{ site_name | default('langflow') }}"
backup_passphrase: "{{ secret_backup_passphrase }}"
backup_target_directory: "{{ backup_directory if __backup_target == 'directory' else '' }}"
backup_target_s3: >-
  {{ {'minio': {'endpoint': __store_for_databases, 'bucket': 'langflow-backup', 'region': 'us-east-1', 'ca_file': '/etc/langflow-ha/tls/ca.crt'},
      's3': {'endpoint': backup_s3_endpoint | default(''), 'bucket': backup_s3_bucket | default(''), 'region': backup_s3_region | default('us-east-1')}
     }[__backup_target] | combine({'access_key': secret_backup_access_key, 'secret_key': secret_backup_secret_key})
     if __backup_target in ['minio', 's3'] else {} }}
backup_files_s3: >-
  {{ {'endpoint': __store_for_databases if __storage == 'minio' else external_s3_endpoint, 'bucket': langflow_s3_bucket,
      'region': langflow_s3_region, 'ca_file': '/etc/langflow-ha/tls/ca.crt' if __storage == 'minio' else '',
      'access_key': secret_object_store_access_key, 'secret_key': secret_object_store_secret_key}
     if __storage in ['minio', 's3'] else {} }}
backup_files_directory: "{{ langflow_shared_directory }}"
backup_files_owner_id: "{{ langflow_user_id }}"
backup_configuration_directory: "{{ inventory_dir }}"
backup_patroni_url: "https://{{ '[%s]' | format(__address) if ':' in __address else __address }}:8008"
backup_work_directory: /var/lib/langflow-ha-backup
backup_database_version: "{{ postgresql_version | default('17') }}"
backup_database_login: "{{ __database_login }}"
backup_langflow_version: "{{ langflow_version | default('1.13.0') }}"
backup_database_directory: >-
  {{ postgresql_data_dir | default('/var/lib/postgresql/' ~ backup_database_version ~ '/' ~ backup_site_name) }}
restore_site_name: "{{ backup_site_name }}"
restore_patroni_url: "{{ backup_patroni_url }}"
restore_scope: "{{ backup_site_name }}"
restore_data_dir: "{{ backup_database_directory }}"
restore_application_nodes: "{{ groups['langflow'] | default([]) }}"

# --- balancers and the virtual IP ---
haproxy_address: "{{ __address }}"
haproxy_servers: "{{ __members.langflow }}"
haproxy_backend_policy: "{{ 'prefer_local' if langflow_ha_mode | default('active_active') == 'active_standby' else 'balance' }}"
haproxy_stats_password: "{{ secret_haproxy_stats_password }}"
haproxy_status_servers: "{{ __members.balancer }}"
haproxy_status_networks: "{{ __operators }}"
haproxy_status_password: "{{ secret_status_page_password }}"
keepalived_address: "{{ __address }}"
keepalived_members: "{{ __members.balancer }}"
keepalived_interface: "{{ vip_interface | default('') }}"
keepalived_router_id: "{{ vip_router_id }}"
keepalived_vip_ipv4: "{{ vip_ipv4 }}"
keepalived_vip_ipv6: "{{ vip_ipv6 | default('') }}"
keepalived_timing: "{{ vip_timing | default('balanced') }}"
keepalived_base_priority: "{{ vip_base_priority | default(0) }}"
keepalived_served_by: haproxy.service
# Keepalived must track the file that the agent writes.
keepalived_tracked_file: /run/langflow-ha/vip-weight
health_agent_weight_file: "{{ keepalived_tracked_file }}"
# The drain and the VIP move (slower with less frequent adverts) must finish within 1 s, when clients retry their connection.
keepalived_leave_command: [/usr/local/libexec/langflow-ha-haproxy, leave, "{{ '0.3' if keepalived_timing == 'conservative' else '0.5' }}"]

# --- health agent ---
__is:
  balancer: "{{ inventory_hostname in groups['balancer'] | default([]) }}"
  langflow: "{{ inventory_hostname in groups['langflow'] | default([]) }}"
  etcd: "{{ inventory_hostname in groups['etcd'] | default([]) }}"
  postgresql: "{{ inventory_hostname in groups['postgresql'] | default([]) }}"
  valkey: "{{ inventory_hostname in groups['valkey'] | default([]) }}"
  minio: "{{ inventory_hostname in __members.minio | map(attribute='name') }}"
  nfs_server: "{{ inventory_hostname in __members.nfs_server | map(attribute='name') }}"
  monitoring: "{{ inventory_hostname in groups['monitoring'] | default([]) }}"
health_agent_sources: ["{{ __project }}/scripts/langflow_ha/node",
                       "{{ __project }}/scripts/langflow_ha/health",
                       "{{ __project }}/scripts/langflow_ha/failover",
                       "{{ __project }}/scripts/langflow_ha/runs",
                       "{{ __project }}/scripts/langflow_ha/exporter",
                       "{{ __project }}/scripts/langflow_ha/keeper",
                       "{{ __project }}/scripts/langflow_ha/page",
                       "{{ __project }}/scripts/langflow_ha/ship",
                       "{{ __project }}/scripts/langflow_ha/gpu",
                       "{{ __project }}/scripts/langflow_ha/flows",
                       "{{ __project }}/scripts/langflow_ha/status/decide.py",
                       "{{ __project }}/scripts/langflow_ha/status/model.py",
                       "{{ __project }}/scripts/langflow_ha/status/report.py",
                       "{{ __project }}/scripts/langflow_ha/status/words.py"]
health_agent_node_name: "{{ inventory_hostname }}"
health_agent_address: "{{ __address }}"
health_agent_members: "{{ __members.cluster }}"
health_agent_vip_addresses: "{{ __vip_addresses if __is.balancer else [] }}"
health_agent_haproxy_live_url: "{{ 'http://127.0.0.1:8404/live' if __is.balancer else '' }}"
health_agent_haproxy_usable_url: "{{ 'http://127.0.0.1:8404/usable' if __is.balancer else '' }}"
health_agent_haproxy_whole_url: "{{ 'http://127.0.0.1:8404/whole' if __is.balancer else '' }}"
health_agent_langflow_memory_high: "{{ langflow_memory_high | default('3G') }}"
health_agent_langflow_graceful_timeout: "{{ langflow_graceful_timeout | default(300) }}"
health_agent_langflow_start_timeout: "{{ langflow_start_timeout | default(420) }}"
health_agent_runs_url: "{{ 'http://127.0.0.1:7953/status' if __is.langflow else '' }}"
health_agent_langflow_ready_url: "{{ 'http://' ~ __address ~ ':7860/health_check' if __is.langflow else '' }}"
# The Prometheus client answers this path without collecting metrics.
health_agent_langflow_metrics_url: "{{ 'http://127.0.0.1:9190/favicon.ico' if __is.langflow else '' }}"
health_agent_langflow_worker_timeout: "{{ langflow_worker_timeout | default(300) }}"
health_agent_backends: >-
  {{ ([{'name': 'postgresql', 'kind': 'tcp', 'address': '127.0.0.1', 'port': 5431}]
      + ([{'name': 'valkey', 'kind': 'resp', 'address': '127.0.0.1', 'port': 6379}] if __members.valkey else []))
     if __is.langflow else [] }}
health_agent_share_directory: "{{ __share_directory if __is.langflow and __storage == 'nfs' else '' }}"
health_agent_report_certificates: >-
  {{ ['/etc/langflow-ha/tls/node.crt'] + (['/etc/langflow-ha/tls/edge.pem'] if __is.balancer else []) }}
health_agent_report_patroni_url: "{{ backup_patroni_url if __is.postgresql else '' }}"
health_agent_report_etcd_url: "{{ 'https://' ~ __address ~ ':2379/health' if __is.etcd else '' }}"
health_agent_report_minio_url: "{{ 'https://' ~ __address ~ ':9000' if __is.minio else '' }}"
health_agent_report_langflow_version_url: "{{ 'http://' ~ __address ~ ':7860/api/v1/version' if __is.langflow else '' }}"
health_agent_report_haproxy_socket: "{{ '/run/haproxy/admin.sock' if __is.balancer else '' }}"
health_agent_report_backup_file: "{{ backup_work_directory ~ '/status.json' if backup_enabled and __is.postgresql else '' }}"
health_agent_report_data_directories: >-
  {{ ([postgresql_data_dir | default('/var/lib/postgresql')] if __is.postgresql else [])
     + (minio_drives | default(['/var/lib/minio']) if __is.minio else []) }}
health_agent_report_valkey_address: "{{ __address if __is.valkey else '' }}"
health_agent_report_valkey_password: "{{ secret_valkey_password if __is.valkey else '' }}"

# --- fast failover: needs three members, or the survivors have no majority ---
__fast_failover: >-
  {{ (fast_failover | default(true) | bool) and __members.etcd | length >= 3 and __members.cluster | length >= 3 }}
fast_failover_enabled: "{{ __fast_failover }}"
fast_failover_fence: "{{ __is.postgresql }}"
fast_failover_node_name: "{{ inventory_hostname }}"
fast_failover_address: "{{ __address }}"
fast_failover_members: "{{ __members.cluster }}"
fast_failover_hosts: >-
  {%- set hosts = [] -%}
  {%- for member in __members.postgresql -%}
  {%- set further = hostvars[member.name].cluster_further_addresses | default([]) -%}
  {{- hosts.append({'name': member.name, 'addresses': [member.address] + further}) -}}
  {%- endfor -%}
  {{- hosts -}}
fast_failover_scope: "{{ site_name | default('langflow') }}"
__metrics_addresses: "{{ ['127.0.0.1'] + ([__address] if __monitored else []) }}"
fast_failover_listen_addresses: "{{ __metrics_addresses }}"

# --- background runs ---
background_runs_node_name: "{{ inventory_hostname }}"
background_runs_members: "{{ __members.cluster }}"
background_runs_langflows: "{{ __members.langflow }}"
background_runs_database_user: "{{ __database_login }}"
background_runs_database_password: "{{ secret_langflow_database_password }}"
background_runs_secret_key: "{{ langflow_secret_key }}"
background_runs_listen_addresses: "{{ __metrics_addresses }}"

# --- status page ---
status_page_node_name: "{{ inventory_hostname }}"
status_page_address: "{{ __address }}"
status_page_site: "{{ site_name | default('langflow') }}"
status_page_served: "{{ __is.balancer }}"
status_page_vip_addresses: "{{ __vip_addresses }}"
status_page_alertmanagers: "{{ __alertmanagers | map('regex_replace', '^', 'https://') | list }}"
status_page_alertmanager_password: "{{ secret_monitoring_password }}"
status_page_nodes: >-
  {%- set parts = {} -%}
  {%- for part, members in __members.items() if part != 'monitoring' -%}
  {%- for member in members -%}
  {{- parts.update({member.name: parts.get(member.name, []) + [part]}) -}}
  {%- endfor -%}
  {%- endfor -%}
  {%- set nodes = [] -%}
  {%- for member in __members.cluster -%}
  {{- nodes.append(member | combine({'groups': parts[member.name]})) -}}
  {%- endfor -%}
  {{- nodes -}}

# --- verify ---
verify_url: "https://{{ __public_name }}"
verify_vip: "{{ __vip_addresses[0] }}"
verify_balancers: "{{ groups['balancer'] }}"
verify_flow_file: "{{ __project }}/scripts/langflow_ha/drill/data/echo_flow.json"
verify_superuser: "{{ langflow_superuser | default('admin') }}"
verify_superuser_password: "{{ secret_langflow_superuser_password }}"

# --- flows as code ---
flows_site: "{{ site_name | default('langflow') }}"
flows_url: "http://{{ __bracketed }}:7860"
flows_user: "{{ flows_owner | default('') or langflow_superuser | default('admin') }}"
flows_password: "{{ flows_owner_password if flows_owner | default('') else secret_langflow_superuser_password }}"
flows_watched: "{{ flows_schedule_enabled | default(false) | bool }}"
flows_schedule_site: "{{ site_name | default('langflow') }}"
flows_schedule_repository: "{{ flows_repository | default('') }}"
flows_schedule_inventory: "{{ ansible_inventory_sources | first }}"
flows_schedule_playbook: "{{ (__project ~ '/playbooks/flows.yml') | realpath }}"
flows_schedule_command: "{{ ansible_playbook_python | dirname }}/ansible-playbook"

# --- adoption of a single-node LangFlow: its host is the one in the group adopt_source ---
adopt_site: "{{ site_name | default('langflow') }}"
adopt_source_host: "{{ groups['adopt_source'] | default([]) | first | default('') }}"
adopt_version: "{{ langflow_version | default('1.13.0') }}"
adopt_secret_key: "{{ langflow_secret_key }}"
adopt_superuser: "{{ langflow_superuser | default('admin') }}"
adopt_superuser_password: "{{ secret_langflow_superuser_password }}"
adopt_shared_directory: "{{ langflow_shared_directory }}"
adopt_bucket: "{{ langflow_s3_bucket }}"
adopt_prefix: "{{ langflow_s3_prefix | default('files') }}"
adopt_database: langflow_adopted
adopt_aside_database: langflow_before_adoption
adopt_undone_database: langflow_undone
adopt_mark: "adopt: unfinished"
__adopt_spare: {name: "{{ adopt_database }}", owner: langflow, comment: "{{ adopt_mark }}"}
__adopt_undo: {name: langflow, new: "{{ adopt_aside_database }}", aside: "{{ adopt_undone_database }}"}
__adopt_exchange: {name: langflow, new: "{{ adopt_database }}", aside: "{{ adopt_aside_database }}"}

# --- upgrades of LangFlow ---
upgrade_site: "{{ site_name | default('langflow') }}"
upgrade_version: "{{ langflow_version | default('1.13.0') }}"
upgrade_command: "{{ __controller_command }}"
upgrade_status: "{{ __cluster_status.stdout | from_json }}"
upgrade_bundle: "{{ langflow_bundle | default('') }}"
upgrade_inventory: "{{ __packages_inventory }}"
upgrade_nodes: "{{ groups['langflow'] | default([]) }}"
upgrade_databases: "{{ groups['postgresql'] | default([]) }}"
upgrade_backup_enabled: "{{ __backup_target != 'none' }}"
upgrade_vip: "{{ __vip_addresses[0] }}"
upgrade_dependent_units: >-
  {{ ['langflow-ha-runs.service'] + (['langflow-ha-exporter.service'] if langflow_exporter_enabled else []) }}
__upgrade_node_url: "http://{{ __address }}:7860"
# Whether any node gets another version.
__upgrade_moves: "{{ ['upgrade_stop', 'upgrade_back', 'upgrade_roll_first', 'upgrade_roll_last'] | intersect(groups.keys()) | length > 0 }}"
__upgrade_failed: "{{ groups['upgrade_failed'] is defined }}"
# Whether this run has moved the node to the inventory's release. Any other release may be one of an earlier kit.
__upgrade_switched: >-
  {{ not __upgrade_failed
     and group_names | intersect(['upgrade_through', 'upgrade_started', 'upgrade_back']) | length > 0 }}
# Includes nodes that became unreachable during the upgrade, which no rescue block catches.
__upgrade_lost: "{{ groups['upgrade_stop'] | default([]) | difference(groups['upgrade_started'] | default([])) }}"
# Nodes of an offline upgrade whose LangFlow is not confirmed as stopped.
__upgrade_running: "{{ groups['upgrade_stop'] | default([]) | difference(groups['upgrade_stopped'] | default([])) }}"
__upgrade_way_back: "{{ hostvars[groups['upgrade_restore'] | default(['localhost']) | first].__upgrade_record | default({}) }}"

# --- canaries ---
canary_nodes: "{{ groups['langflow'] | default([]) }}"
canary_policy: "{{ haproxy_backend_policy }}"
canary_command: "{{ __controller_command }}"
canary_inventory: "{{ ansible_inventory_sources | first }}"
__canary_decides: "{{ canary_decide | default(false) | bool }}"

# --- planned work ---
maintenance_nodes: "{{ groups['cluster'] | default([]) }}"
maintenance_status: "{{ __cluster_status.stdout | from_json }}"
switchover_status: "{{ __cluster_status.stdout | from_json }}"
# How many times a playbook polls, every 5 s, for the cluster to be able to fail over again after a node returns.
__patience: 60
# Components that a package update may restart, in this order. The role's `restart` tasks run if one of the units uses outdated files.
# `await` names the tasks that wait until the component is healthy. `after_absence` replaces them if the component was down.
__parts:
  - {role: etcd, here: "{{ __is.etcd }}", units: [etcd.service], await: await}
  - {role: postgresql, here: "{{ __is.postgresql }}", units: [patroni.service], await: await}
  - role: valkey
    here: "{{ __is.valkey }}"
    units: [valkey-server.service, valkey-sentinel.service, redis-server.service, redis-sentinel.service]
    await: wait
  - {role: minio, here: "{{ __is.minio }}", units: [minio.service], await: wait, after_absence: fill}
  - {role: nfs_server, here: "{{ __is.nfs_server }}", units: [nfs-server.service, nfs-mountd.service]}
  - {role: backend_proxy, here: "{{ __is.langflow }}", units: [backend-proxy.service], await: wait}
  - {role: langflow, here: "{{ __is.langflow }}", units: [langflow.service]}
  - {role: haproxy, here: "{{ __is.balancer }}", units: [haproxy.service]}
  - {role: keepalived, here: "{{ __is.balancer }}", units: [keepalived.service], await: await}
  - {role: health_agent, here: true, units: [langflow-ha-agent.service], await: await}
update_packages_site: "{{ site_name | default('langflow') }}"
update_packages_status: "{{ __cluster_status.stdout | from_json }}"
update_packages_kit_units: "{{ __parts | map(attribute='units') | flatten }}"
replacement_site: "{{ site_name | default('langflow') }}"
replacement_nodes: "{{ groups['cluster'] | default([]) }}"
replacement_status: "{{ __cluster_status.stdout | from_json }}"
removal_site: "{{ site_name | default('langflow') }}"
removal_nodes: "{{ groups['removed'] | default([]) }}"
removal_status: "{{ __cluster_status.stdout | from_json }}"

# Monitoring nodes that answered and have not been lost since. __watcher prefers one that is not in maintenance.
__watchers: >-
  {{ (__cluster_status.stdout | from_json).nodes | rejectattr('error') | map(attribute='name')
     | select('in', groups['monitoring'] | default([])) | reject('in', ansible_play_hosts_all | difference(ansible_play_hosts)) | list }}
__watcher: "{{ (__watchers | reject('eq', maintenance_node | default('')) | list + __watchers) | first | default('') }}"
# Alerts on user-visible symptoms are never silenced, except during planned LangFlow downtime.
__of_a_missing_node: 'alertname=~"LangflowFailoverImpossible|LangflowStoreDegraded|LangflowQueueUnreplicated"'
__of_a_restart: 'alertname=~"LangflowHealthCheckFailing|LangflowTargetDown|LangflowUnitFailed|LangflowFailoverImpossible"'
__of_a_stop: 'alertname=~"LangflowApiTimeout|LangflowErrorBudgetBurn|LangflowExporterBlind"'
__silences:
  maintenance:
    name: "maintenance of {{ maintenance_node }}"
    matchers: [['node="{{ maintenance_node }}"'], ["{{ __of_a_missing_node }}"]]
    duration: 4h
  switchover:
    name: switchover
    matchers: [["{{ __of_a_restart }}"]]
    duration: 10m
  upgrade:
    name: upgrade
    matchers: [["{{ __of_a_restart }}"]]
    duration: 2h
  # Short, in case the controller dies before it lifts the silence: a site that is down must alert soon.
  upgrade_stop:
    name: stop for an upgrade
    matchers: [["{{ __of_a_stop }}"]]
    duration: 30m

# --- secret rotation ---
rotate_secrets_former: "{{ query('ansible.builtin.varnames', '^(secret_.+|database_login)_former$') }}"
rotate_secrets_pauses:
  secret_minio_root_password_former: members of the object store know each other by it and restart at once, so files are away for some seconds
  secret_langflow_secret_key_former: LangFlow stops on all nodes while what it stored is encrypted anew, and all users sign in again
rotate_secrets_elsewhere: [secret_langflow_secret_key_former]
rotate_secrets_status: "{{ __cluster_status.stdout | from_json }}"
rotate_secrets_command: "{{ __controller_command }}"
rotate_secrets_inventory: "{{ ansible_inventory_sources | first }}"
langflow_key_secret_key: "{{ secret_langflow_secret_key }}"
langflow_key_former_secret_key: "{{ secret_langflow_secret_key_former | default('') }}"

# --- drills: they run on the controller ---
__controller_command: "{{ ansible_playbook_python | dirname }}/langflow-ha"
drill_command: "{{ __controller_command }}"
drill_inventory: "{{ ansible_inventory_sources | first }}"
drill_schedule_command: "{{ __controller_command }}"
drill_schedule_inventory: "{{ ansible_inventory_sources | first }}"
overload_command: "{{ __controller_command }}"
overload_inventory: "{{ ansible_inventory_sources | first }}"
overload_preflight: "{{ (__project ~ '/playbooks/preflight.yml') | realpath }}"
overload_playbook: "{{ (__project ~ '/playbooks/site.yml') | realpath }}"
overload_spares: "{{ groups['spare'] | default([]) }}"
overload_ca_certificate: "{{ tls_ca_certificate }}"
overload_ca_private_key: "{{ secret_tls_ca_key }}"
drill_schedule_site: "{{ site_name | default('langflow') }}"
drill_schedule_vip: "{{ vip_ipv4 | split('/') | first }}"

# --- preflight ---
preflight_components: "{{ __is | dict2items | selectattr('value') | map(attribute='key') | list + ['cluster'] + (['traces'] if trace_collector_enabled else []) }}"
preflight_address: "{{ __address }}"
preflight_vip_interface: "{{ vip_interface | default('') }}"
preflight_vips: "{{ __vips if __is.balancer else [] }}"
preflight_asked_directly: "{{ ['127.0.0.1', __public_name] + (__members.cluster | map(attribute='address') | list) }}"
preflight_share_server: "{{ external_nfs_server | default('') if __needs_share else '' }}"
preflight_minio_drives: "{{ minio_drives | default(['/var/lib/minio/drive1', '/var/lib/minio/drive2']) if __is.minio else [] }}"
preflight_own_disks: "{{ [] if minio_allow_root_disk | default(false) | bool else preflight_minio_drives }}"
preflight_backup_directory: >-
  {{ backup_directory if __backup_target == 'directory' and __is.postgresql and __members.postgresql | length > 1 else '' }}
# Only the certificates, because the file may also contain the private key.
preflight_edge_certificates: >-
  {{ lookup('ansible.builtin.file', edge_certificate_file) | regex_findall('-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----')
     if edge_certificate_file | default('') else [] }}
preflight_authorities: "{{ [tls_ca_certificate] + query('ansible.builtin.file', *(extra_ca_certificates | default([]))) }}"
preflight_share_directory: "{{ external_shared_directory | default('') if __needs_share else '' }}"

preflight_site_name: "{{ site_name | default('langflow') }}"
preflight_members: "{{ __members }}"
preflight_removed: "{{ __removed }}"
preflight_leaving: "{{ groups['removal_leaving'] | default([]) }}"
preflight_etcd_data_dir: "{{ etcd_data_dir | default('/var/lib/etcd/langflow-ha') }}"
preflight_patroni_url: "{{ backup_patroni_url ~ '/cluster' if __is.postgresql else '' }}"
preflight_database_dir: "{{ backup_database_directory }}"
preflight_langflow_version: "{{ langflow_version | default('1.13.0') if __is.langflow and not langflow_bundle | default('') else '' }}"
preflight_langflow_requirements: "{{ langflow_extra_requirements | default([]) }}"
preflight_langflow_lock_directory: "{{ langflow_lock_directory }}"
preflight_artefact_manifests: >-
  {{ ([minio_binary ~ '.sha256'] if __members.minio else [])
     + ([log_store_binary ~ '.sha256'] if __central_logs else [])
     + ([trace_collector_binary ~ '.sha256'] if __traces else [])
     + ((query('ansible.builtin.fileglob', __artefacts ~ '/packages-*.sha256') or [__artefacts ~ '/packages-debian13-amd64.tar.sha256'])
        if packages_from_archive | default(false) | bool else []) }}

# --- bundle ---
bundle_command: "{{ __controller_command }}"
bundle_components: >-
  {{ (__members | dict2items | selectattr('value') | map(attribute='key') | list)
     + (['backup'] if __backup_target != 'none' else []) + (['nfs'] if __storage == 'nfs' else [])
     + (['logs'] if __central_logs else []) + (['traces'] if __traces else []) }}
bundle_langflow_versions: "{{ [langflow_version | default('1.13.0')] }}"
bundle_inventory: "{{ __packages_inventory }}"
bundle_debs: "{{ [grafana_package] if grafana_package | default('') else [] }}"

# --- node_exporter ---
node_exporter_address: "{{ __address }}"

# --- monitoring: disabled if the group has no hosts ---
exporters_address: "{{ __address }}"
exporters_postgresql_enabled: "{{ __monitored and __is.postgresql }}"
exporters_valkey_enabled: "{{ __monitored and __is.valkey }}"
exporters_valkey_server: "{{ __bracketed }}:6379"
exporters_valkey_password: "{{ secret_valkey_password }}"
exporters_probe_enabled: "{{ __is.monitoring }}"
exporters_probe_server_name: "{{ __public_name if __public_name not in __vip_addresses else '' }}"
gpu_metrics_enabled: "{{ __monitored }}"
# All flow exporters report the same data, so two are enough.
__flow_exporters: "{{ __members.langflow[:2] if __monitored else [] }}"
langflow_exporter_enabled: "{{ inventory_hostname in __flow_exporters | map(attribute='name') }}"
langflow_exporter_listen_addresses: "{{ __metrics_addresses }}"
langflow_exporter_database_user: "{{ __database_login }}"
langflow_exporter_database_password: "{{ secret_langflow_database_password }}"
# A status page queries every node, which costs each some tenths of a second. So only two pages are scraped, every two minutes.
__status_pages: "{{ __members.balancer[:2] }}"
# Jobs with a 30s interval feed no alert of the level `seconds`, and each scrape costs CPU time.
__scrape_map:
  - {name: node, members: "{{ __members.cluster }}", port: 9100, scheme: https, client_certificate: true, parameters: {"exclude[]": [systemd]}}
  # The systemd collector is three quarters of a node exporter's work. Debian 12's exporter ignores exclude[], so unit queries must name this job.
  - name: units
    members: "{{ __members.cluster }}"
    port: 9100
    scheme: https
    client_certificate: true
    parameters: {"collect[]": [systemd]}
    interval: 1m
    timeout: 10s
  - {name: agent, members: "{{ __members.cluster }}", port: 7950, interval: 5s, timeout: 2s}
  - {name: status, members: "{{ __status_pages }}", port: 7954, interval: 2m, timeout: 15s}
  - {name: haproxy, members: "{{ __members.balancer }}", port: 8404}
  - {name: backend_proxy, members: "{{ __members.langflow }}", port: 8405}
  - {name: langflow, members: "{{ __members.langflow }}", port: 9190}
  - {name: langflow_exporter, members: "{{ __flow_exporters }}", port: 7955}
  - {name: runs, members: "{{ __members.langflow }}", port: 7953}
  - {name: failover, members: "{{ __members.etcd if __fast_failover else [] }}", port: 7952}
  - {name: etcd, members: "{{ __members.etcd }}", port: 2381, scheme: https, client_certificate: true}
  - {name: patroni, members: "{{ __members.postgresql }}", port: 8008, scheme: https, interval: 5s, timeout: 4s}
  - {name: postgresql, members: "{{ __members.postgresql }}", port: 9187, scheme: https, client_certificate: true, interval: 30s, timeout: 10s}
  - {name: valkey, members: "{{ __members.valkey }}", port: 9121, scheme: https, client_certificate: true, interval: 30s, timeout: 10s}
  - {name: minio, members: "{{ __members.minio }}", port: 9000, scheme: https, path: /minio/v2/metrics/cluster, interval: 30s, timeout: 10s}
  - {name: prometheus, members: "{{ __members.monitoring }}", port: 9090, scheme: https, password: true, interval: 30s, timeout: 10s}
  - {name: alertmanager, members: "{{ __members.monitoring }}", port: 9093, scheme: https, password: true, interval: 30s, timeout: 10s}
  - {name: ship, members: "{{ __members.cluster if __central_logs else [] }}", port: 7956, interval: 30s, timeout: 10s}
  - {name: traces, members: "{{ __trace_collectors }}", port: 7957, interval: 30s, timeout: 10s}
  - {name: logs, members: "{{ __members.monitoring if __central_logs else [] }}", port: 9428, scheme: https, password: true, interval: 30s, timeout: 10s}
  # Probes the certificate that every node serves. __probe_map covers the one that browsers see.
  - {name: probe_certificates, members: "{{ __members.cluster }}", port: 9100, probe: certificate, interval: 5m, timeout: 10s}
__probe_map:
  - name: probe_api
    probe: https
    interval: 5s
    timeout: 5s
    targets: "{{ __vip_addresses | map('regex_replace', '^(.*:.*)$', '[\\1]') | map('regex_replace', '^(.*)$', 'https://\\1/health_check') | map('community.general.dict_kv', 'address') | list }}"
prometheus_scrapes: >-
  {%- set jobs = [] -%}
  {%- for job in __scrape_map if job.members -%}
  {%- set targets = [] -%}
  {%- for member in job.members -%}
  {%- set host = '[' ~ member.address ~ ']' if ':' in member.address else member.address -%}
  {{- targets.append({'node': member.name, 'address': host ~ ':' ~ job.port}) -}}
  {%- endfor -%}
  {%- set rest = job | dict2items | rejectattr('key', 'in', ['members', 'port']) | items2dict -%}
  {{- jobs.append(rest | combine({'targets': targets})) -}}
  {%- endfor -%}
  {{- jobs + (__probe_map if __members.balancer else []) -}}
prometheus_address: "{{ __address }}"
prometheus_node_name: "{{ inventory_hostname }}"
prometheus_site: "{{ site_name | default('langflow') }}"
prometheus_password: "{{ secret_monitoring_password }}"
prometheus_alertmanagers: "{{ __alertmanagers }}"
__alertmanagers: >-
  {{ __members.monitoring | map(attribute='address') | map('regex_replace', '^(.*:.*)$', '[\1]')
     | map('regex_replace', '$', ':9093') | list }}
prometheus_rules: "{{ ['recording', 'cluster', 'nodes', 'state', 'langflow', 'monitoring'] + (['backup'] if backup_enabled else []) }}"
prometheus_runbook_url: "{{ alert_runbook_url | default('docs/runbooks/') }}"
alertmanager_address: "{{ __address }}"
alertmanager_node_name: "{{ inventory_hostname }}"
alertmanager_site: "{{ site_name | default('langflow') }}"
alertmanager_members: "{{ __members.monitoring }}"
alertmanager_password: "{{ secret_monitoring_password }}"
alertmanager_mail_to: "{{ alert_mail_to | default([]) }}"
alertmanager_mail_from: "{{ alert_mail_from | default('') }}"
alertmanager_smtp_server: "{{ alert_smtp_server | default('') }}"
alertmanager_smtp_user: "{{ alert_smtp_user | default('') }}"
alertmanager_smtp_password: "{{ alert_smtp_password | default('') }}"
alertmanager_webhook_urls: "{{ alert_webhook_urls | default([]) }}"
alertmanager_overload_url: "{{ overload_url | default('') if overload_enabled | default(false) else '' }}"
alertmanager_overload_token: "{{ overload_token | default('') }}"
alertmanager_slack_url: "{{ alert_slack_url | default('') }}"
grafana_address: "{{ __address }}"
grafana_password: "{{ secret_monitoring_password }}"
grafana_prometheus: >-
  {%- set found = [] -%}
  {%- for member in __members.monitoring -%}
  {%- set host = '[' ~ member.address ~ ']' if ':' in member.address else member.address -%}
  {{- found.append({'name': member.name, 'url': 'https://' ~ host ~ ':9090'}) -}}
  {%- endfor -%}
  {{- found -}}
grafana_logs_url: "{{ 'https://' ~ __bracketed ~ ':9428' if __central_logs else '' }}"
alertmanager_deadman_url: "{{ alert_deadman_url | default('') }}"

# --- central logs ---
__central_logs: "{{ __monitored and (central_logs | default(false) | bool) }}"
__log_store_version: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/bundle/pins.json') | from_json).victorialogs.version }}
log_store_enabled: "{{ __central_logs and __is.monitoring }}"
log_store_address: "{{ __address }}"
log_store_password: "{{ secret_monitoring_password }}"
log_store_binary: "{{ __artefacts }}/victorialogs-{{ __log_store_version }}-linux-amd64"
log_store_binary_sha256: "{{ lookup('ansible.builtin.file', log_store_binary ~ '.sha256').split()[0] if __central_logs else '' }}"
log_shipper_enabled: "{{ __central_logs }}"
log_shipper_node_name: "{{ inventory_hostname }}"
log_shipper_listen_addresses: "{{ __metrics_addresses }}"
log_shipper_stores: >-
  {%- set stores = [] -%}
  {%- for member in __members.monitoring if __central_logs -%}
  {%- set host = '[' ~ member.address ~ ']' if ':' in member.address else member.address -%}
  {{- stores.append({'name': member.name, 'url': 'https://' ~ host ~ ':9428'}) -}}
  {%- endfor -%}
  {{- stores -}}

# --- traces: each LangFlow node has a collector, which sends to the monitoring nodes and to an optional external collector ---
__traces: "{{ traces_enabled | default(false) | bool }}"
__trace_collectors: >-
  {{ (__members.langflow + (__members.monitoring | rejectattr('name', 'in', __members.langflow | map(attribute='name'))))
     if __traces else [] }}
__collector_version: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/bundle/pins.json') | from_json).collector.version }}
trace_collector_enabled: "{{ inventory_hostname in __trace_collectors | map(attribute='name') }}"
trace_collector_node_name: "{{ inventory_hostname }}"
trace_collector_address: "{{ __address }}"
trace_collector_binary: "{{ __artefacts }}/collector-{{ __collector_version }}-linux-amd64"
trace_collector_binary_sha256: "{{ lookup('ansible.builtin.file', trace_collector_binary ~ '.sha256').split()[0] if __traces else '' }}"
trace_collector_local_enabled: "{{ __is.langflow }}"
trace_collector_store_enabled: "{{ __traces and __is.monitoring }}"
trace_collector_stores: >-
  {%- set stores = [] -%}
  {%- for member in __members.monitoring if __traces -%}
  {%- set host = '[' ~ member.address ~ ']' if ':' in member.address else member.address -%}
  {{- stores.append({'name': member.name, 'url': 'https://' ~ host ~ ':4318'}) -}}
  {%- endfor -%}
  {{- stores -}}
trace_collector_forward_url: "{{ trace_forward_url | default('') }}"
trace_collector_forward_headers: "{{ trace_forward_headers | default({}) }}"
trace_collector_listen_addresses: "{{ __metrics_addresses }}"
haproxy_trace_sample_percent: "{{ (trace_sample_percent | default(1.0) | float) if __traces else 0 }}"
haproxy_trace_flows: "{{ trace_flows | default([]) if __traces else [] }}"
langflow_trace_endpoint: "{{ 'http://127.0.0.1:4318/v1/traces' if __traces else '' }}"
langflow_trace_sample_ratio: "{{ (trace_sample_percent | default(1.0) | float) / 100 }}"
# The log store uses the trace ID to find a request's log lines on all nodes.
langflow_trace_ids: "{{ __central_logs }}"
