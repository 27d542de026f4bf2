---
# Mitogen compresses by default. The bundles are already compressed, and doing it again takes most of their transfer time.
mitogen_ssh_compression: false

# --- base ---
base_apt_mirror: "{{ apt_mirror | default('') }}"
base_apt_security_mirror: "{{ apt_security_mirror | default('') }}"
base_package_archive: >-
  {{ __artefacts ~ '/packages-' ~ __platform_system ~ '-amd64.tar' if __packages_from_archive | bool else '' }}
base_later_packages: >-
  {{ (preflight_components + (['backup'] if backup_enabled and __runs_database_jobs else []) + (['nfs'] if __needs_share else [])
      + (['logs'] if log_store_enabled else []) + (['sandbox'] if __sandboxed and __is.langflow else [])
      + (['external_database'] if __external_database and __is.langflow else []) + (['dns'] if 'dns' in group_names else []))
     | component_packages(__platform_system) }}
base_http_proxy: "{{ http_proxy_url | default('') }}"
base_no_proxy: "{{ no_proxy_hosts | default([]) | as_list }}"
base_extra_ca_certificates: "{{ extra_ca_certificates | default([]) | as_list }}"
base_time_sync_enabled: "{{ time_sync_enabled | default(true) }}"
base_ntp_servers: "{{ ntp_servers | default([]) | as_list }}"
# Includes the public name: the nodes verify the cluster through it, even before it is in DNS.
# A tenant's flows have no DNS, and may call their own host.
base_hosts: >-
  {{ __members.cluster
     + ([__public_name] | reject('in', __vip_addresses) | list + __tenants | map(attribute='host') | list)
       | map('community.general.dict_kv', 'name')
       | product(__vip_addresses | reject('search', ':') | map('community.general.dict_kv', 'address')) | map('combine') | list }}
base_claimed: "{{ preflight_daemons | map(attribute='name') }}"
base_taken_over: "{{ __preflight_daemons.foreign | default([]) | selectattr('name', 'in', preflight_take_over) }}"

# --- tls ---
tls_node_name: "{{ __name }}"
tls_ca_private_key: "{{ secret_tls_ca_key }}"
tls_subject_alt_names: >-
  {{ (['DNS:' ~ __name, 'DNS:' ~ __name | dns_name] | unique)
     + ['DNS:localhost', 'IP:' ~ __address, 'IP:127.0.0.1', 'IP:::1']
     + (__vip_addresses | map('regex_replace', '^', 'IP:') | list)
     + (['DNS:' ~ __public_name] if __public_name not in __vip_addresses else []) }}
tls_edge_enabled: "{{ 'balancer' in group_names }}"
tls_edge_certificate_file: "{{ edge_certificate_file | default('') }}"
tls_edge_private_key_file: "{{ edge_private_key_file | default('') }}"
tls_edge_password: "{{ edge_certificate_password | default('') }}"
tls_renewal_marks: [certificate_renewed]
tls_address: "{{ __address }}"
tls_shown_at: >-
  {{ ([{'port': 443, 'file': 'edge.pem'}] if __is.balancer else []) + ([{'port': 2379}] if __is.etcd else [])
     + ([{'port': 5432, 'starttls': 'postgres'}, {'port': 8008}] if __is.postgresql else [])
     + ([{'port': 6432, 'starttls': 'postgres'}] if __is.postgresql and __pgbouncer else [])
     + ([{'port': 6380}, {'port': 26380}] if __is.valkey else [])
     + ([{'port': 9000}] if __is.minio else []) + ([{'port': 9428}] if log_store_enabled else [])
     + ([{'port': 3000}] if __is.monitoring and grafana_package | default('') else [])
     + ([{'port': 4318}] if trace_collector_store_enabled else [])
     + [{'port': 9100}] }}
