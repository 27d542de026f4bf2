---
__site_files_command: /usr/local/bin/langflow-ha-site-files
__site_files_config: /etc/langflow-ha/site-files.json
__site_files_keys: /etc/langflow-ha/site-files.secrets
__site_files_state: /var/lib/langflow-ha-site-files
__site_files_metrics: /var/lib/prometheus/node-exporter/langflow_ha_site_files.prom
__site_files_server: langflow-ha-site-files-server.service
__site_files_keys_content: >-
  {{ {'access_key': site_files_access_key, 'secret_key': site_files_secret_key}
     | combine({'tenants': site_files_tenant_keys} if site_files_tenant_keys else {}) }}
