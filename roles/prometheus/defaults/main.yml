---
# Required, with no default: prometheus_address, prometheus_node_name, prometheus_site, prometheus_password.

prometheus_port: 9090
prometheus_user: operator
prometheus_alertmanagers: []
# See README.md and meta/argument_specs.yml.
prometheus_scrapes: []
prometheus_scrape_interval: 15s
prometheus_probe_port: 9115
# Rule files to install, by their names in files/rules/*.yml.
prometheus_rules: [recording, cluster, nodes, state, langflow, backup, monitoring]
# Prefix of the runbook links, such as https://git.example.org/langflow-ha/docs/runbooks/.
prometheus_runbook_url: docs/runbooks/

prometheus_retention_time: 15d
prometheus_retention_size: 4GB
prometheus_long_enabled: true
prometheus_long_port: 9096
prometheus_long_retention_time: 400d
prometheus_long_retention_size: 2GB
# Remote write target for recorded series and alerts. Empty for none.
prometheus_remote_write_url: ""

prometheus_memory_max: 1G
prometheus_tls_directory: /etc/langflow-ha/tls
prometheus_tls_group: langflow-ha-tls
prometheus_no_log: true
