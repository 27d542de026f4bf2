---
# Required, with no default: grafana_address, grafana_password.

# Debian has no Grafana package, so supply a .deb on the controller and its checksum. Empty: the role does nothing.
grafana_package: ""
grafana_package_sha256: ""

grafana_port: 3000
grafana_user: operator
grafana_prometheus: []
grafana_prometheus_user: operator
# https://ADDRESS:PORT of the log store that graphs link to. Empty: no links.
grafana_logs_url: ""
# Names of files/dashboards/*.yml.
grafana_dashboards: [cluster, langflow, balancers, database, storage, nodes, drills]
grafana_memory_max: 512M
grafana_tls_directory: /etc/langflow-ha/tls
grafana_tls_group: langflow-ha-tls
grafana_no_log: true
