---
# meta/argument_specs.yml describes these variables and lists the required ones.
site_guard_enabled: true
site_guard_witness: []
site_guard_database_version: "17"
site_guard_lease_seconds: 30
site_guard_silence_seconds: 60
site_guard_automatic_loss_seconds: 30
site_guard_switchover_database_lag_seconds: 15
site_guard_switchover_files_lag_seconds: 600
site_guard_tls_directory: /etc/langflow-ha/tls
site_guard_metrics_file: /var/lib/prometheus/node-exporter/langflow_ha_site.prom
