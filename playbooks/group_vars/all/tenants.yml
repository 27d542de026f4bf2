---
# Tenants (docs/tenants.md). `secrets` of each holds the names of its vault variables, so that a loop over tenants shows no secret.
__tenants: "{{ tenants | default([]) | resolve_tenants(groups['langflow'] | default([])) }}"
__tenants_here: "{{ __tenants | selectattr('nodes', 'contains', __name) | list }}"
tenant_list: "{{ __tenants_here }}"
tenant_known: "{{ __tenants | map(attribute='name') | list + __removed_tenants | default([]) }}"
tenant_address: "{{ __address }}"
# The backend proxy without Valkey, and the trace collector.
tenant_local_ports: "{{ [5432, 9010, 4318] + __pgbouncer_ports }}"
tenant_web_services: "{{ __external_store }}"
tenant_signs_with_rsa: "{{ __verify_tokens }}"
tenant_standby_marker: "{{ langflow_standby_marker }}"
langflow_tenant_units: "{{ __tenants_here | map(attribute='unit') | list }}"
sandbox_squid_shared: "{{ __tenants_here | length > 0 }}"
tls_tenants: "{{ __tenants }}"
tls_removed_tenants: "{{ __removed_tenants | default([]) }}"
verify_tenant_hosts: "{{ __tenants | map(attribute='host') | list }}"

haproxy_tenants: >-
  {%- set found = [] -%}
  {%- for each in __tenants -%}
  {{- found.append({'name': each.name, 'host': each.host, 'port': each.port, 'nodes': each.nodes, 'requests': each.requests | int,
                    'requests_per_credential': each.requests_per_credential | int,
                    'token_public_key': lookup('ansible.builtin.vars', each.secrets.token_key) | token_public_key if __verify_tokens else ''}) -}}
  {%- endfor -%}
  {{- found -}}
# The connection limit is what preflight counts: the pool and its overflow, the run queue, langflow-ha-runs, and knowledge bases.
__tenant_roles: >-
  {%- set found = [] -%}
  {%- for each in __tenants -%}
  {{- found.append({'name': each.role, 'password': lookup('ansible.builtin.vars', each.secrets.database_password),
                    'databases': [each.database, each.vector_database], 'configuration': postgresql_application_configuration,
                    'connection_limit': each.nodes | length * (2 * each.database_connections | int + 24)}) -}}
  {%- endfor -%}
  {{- found -}}
__tenant_databases: >-
  {%- set found = [] -%}
  {%- for each in __tenants -%}
  {{- found.extend([{'name': each.database, 'owner': each.role, 'private': true},
                    {'name': each.vector_database, 'owner': each.role, 'private': true, 'extensions': ['vector']}]) -}}
  {%- endfor -%}
  {{- found -}}
__tenant_buckets: >-
  {%- set found = [] -%}
  {%- for each in __tenants -%}
  {{- found.append({'name': each.bucket, 'versioned': true, 'access_key': lookup('ansible.builtin.vars', each.secrets.access_key),
                    'secret_key': lookup('ansible.builtin.vars', each.secrets.secret_key)}) -}}
  {%- endfor -%}
  {{- found -}}
