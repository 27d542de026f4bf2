---
# meta/argument_specs.yml describes these variables and the required ones.
pgbouncer_serves: true
pgbouncer_port: 6432
pgbouncer_postgresql_port: 5432
pgbouncer_user: langflow-ha-pooler
pgbouncer_wait_seconds: 10
pgbouncer_tls_ca_file: /etc/langflow-ha/tls/ca.crt
pgbouncer_tls_certificate_file: /etc/langflow-ha/tls/node.crt
pgbouncer_tls_key_file: /etc/langflow-ha/tls/node.key
pgbouncer_tls_group: langflow-ha-tls
