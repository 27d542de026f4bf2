---
# Required when the role is enabled, so it has no default: langflow_exporter_database_password.

langflow_exporter_enabled: false
langflow_exporter_listen_addresses: [127.0.0.1]
langflow_exporter_http_port: 7955

langflow_exporter_database_host: 127.0.0.1
langflow_exporter_database_port: 5432
langflow_exporter_database_name: langflow
langflow_exporter_database_user: langflow
langflow_exporter_database_sslmode: verify-full
langflow_exporter_ca_file: /etc/langflow-ha/tls/ca.crt

# Limits on the database queries and the resulting metrics. The daemon's config.py explains each.
langflow_exporter_limits:
  interval: 15.0
  share: 0.01
  timeout: 2.0
  overlap: 60.0
  window: 300.0
  runs: 5000
  flows: 100

langflow_exporter_python: /opt/langflow/current/venv/bin/python
langflow_exporter_no_log: true
langflow_exporter_external_database: {}
