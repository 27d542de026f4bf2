---
__site_files_command: /usr/local/bin/langflow-ha-site-files
__site_files_config: /etc/langflow-ha/site-files.json
__site_files_keys: /etc/langflow-ha/site-files.secrets
__site_files_state: /var/lib/langflow-ha-site-files
__site_files_server: langflow-ha-site-files-server.service
