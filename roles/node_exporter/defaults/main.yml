---
node_exporter_port: 9100
node_exporter_textfile_directory: /var/lib/prometheus/node-exporter
# Serve TLS with the node's certificate, and require a client certificate from the same CA.
node_exporter_tls_enabled: true
node_exporter_tls_directory: /etc/langflow-ha/tls
node_exporter_tls_group: langflow-ha-tls
