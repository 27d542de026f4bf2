---
site_files_enabled: false
site_files_own: {endpoints: [], bucket: "", region: ""}
site_files_peer: {endpoints: [], bucket: "", region: ""}
site_files_access_key: ""
site_files_secret_key: ""
site_files_tenants: []
site_files_tenant_keys: []
site_files_databases: []
site_files_listen: false
site_files_private_ca: true
site_files_tls_directory: /etc/langflow-ha/tls
site_files_directory: ""
site_files_owner_id: 860
site_files_address: 127.0.0.1
site_files_port: 7958
site_files_deleted_days: 7
site_files_memory_max: 1G
site_files_no_log: true
