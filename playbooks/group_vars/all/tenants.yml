---
# Tenants (docs/tenants.md). `secrets` of each holds the names of its vault variables, so that a loop over tenants shows no secret.
__tenants: "{{ tenants | default([]) | resolve_tenants(groups['langflow'] | default([])) }}"
__tenants_here: "{{ __tenants | selectattr('nodes', 'contains', __name) | list }}"
tenant_list: "{{ __tenants_here }}"
tenant_provided: "{{ tenants | default([]) | tenant_provided }}"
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
  {{ __tenants | tenant_routes(query('ansible.builtin.vars', *__tenants | map(attribute='secrets.token_key'))
                               | map('token_public_key') | list if __verify_tokens else []) }}
__tenant_roles: >-
  {{ __tenants | tenant_roles(query('ansible.builtin.vars', *__tenants | map(attribute='secrets.database_password')),
                              postgresql_application_configuration) if __tenants else [] }}
__tenant_databases: "{{ __tenants | tenant_databases }}"
__tenant_buckets: >-
  {{ __tenants | tenant_buckets(query('ansible.builtin.vars', *__tenants | map(attribute='secrets.access_key')),
                                query('ansible.builtin.vars', *__tenants | map(attribute='secrets.secret_key'))) }}
# In a play on the LangFlow nodes: the LangFlows whose first node this is, by tenant. The default instance has an empty name.
__first_of_instances: >-
  {{ ([''] if inventory_hostname == ansible_play_hosts[0] else [])
     + __tenants_here | selectattr('nodes.0', 'eq', __name) | map(attribute='name') | list }}
