---
# PgBouncer (docs/sizing.md).
__pgbouncer: "{{ pgbouncer_enabled | default(false) | bool }}"
# The firewall, pg_hba.conf and the backend proxy admit PgBouncer's traffic until site.yml has retired it.
__pgbouncer_open: "{{ __pgbouncer or 'langflow_ha_pgbouncer' in ansible_local | default({}) }}"
# The sandbox's rules change with LangFlow's restart, so they follow the switch itself.
__pgbouncer_ports: "{{ [6432] if __pgbouncer else [] }}"

pgbouncer_serves: "{{ __is.postgresql }}"
pgbouncer_address: "{{ __address }}"
pgbouncer_client_networks: "{{ __langflow_networks }}"
pgbouncer_pools: "{{ pgbouncer_pool_size | default(80) | pgbouncer_pools(__tenants) }}"

postgresql_pooler_user: "{{ pgbouncer_user | default('langflow-ha-pooler') if __pgbouncer else '' }}"
backend_proxy_pooler_port: "{{ 6432 if __pgbouncer_open else 0 }}"
langflow_database_pooler_port: "{{ 6432 if __pgbouncer else 0 }}"
