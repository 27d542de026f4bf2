---
staging_source: ""
staging_source_vault_password_file: ""
staging_confirm: ""
staging_site_name: langflow
staging_inventory: ""
staging_node_name: ""
staging_command: langflow-ha
staging_patroni_url: ""
staging_tls_ca_file: /etc/langflow-ha/tls/ca.crt
staging_superuser: admin
staging_instances: []
