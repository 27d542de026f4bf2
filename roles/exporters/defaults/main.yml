---
# Required, with no default: exporters_address.

exporters_postgresql_enabled: false
exporters_postgresql_port: 9187
exporters_postgresql_socket: /var/run/postgresql

exporters_valkey_enabled: false
exporters_valkey_port: 9121
# HOST:PORT of the server on this node.
exporters_valkey_server: ""
exporters_valkey_password: ""

exporters_probe_enabled: false
exporters_probe_port: 9115
# The name that the balancer's certificate must match. Empty: the host in the probed URL.
exporters_probe_server_name: ""

exporters_tls_directory: /etc/langflow-ha/tls
exporters_tls_group: langflow-ha-tls
exporters_memory_max: 96M
exporters_no_log: true
