---
# Required, with no default: status_page_node_name, status_page_address, status_page_nodes, status_page_site.

# Whether this node also serves the page. Every node serves its own report to the others.
status_page_served: false
status_page_port: 7954
status_page_vip_addresses: []
# Base URLs of the Alertmanagers, such as http://ADDRESS:9093. If empty, the page says that there is no alerting.
status_page_alertmanagers: []
# Base URLs of the Prometheus servers, such as http://ADDRESS:9090. If empty, the page has no plots.
status_page_prometheus_urls: []
# Seconds over which the flow exporter averages its gauges.
status_page_run_window: 300
# The login for both Alertmanager and Prometheus. The password is empty if they need none.
status_page_alertmanager_user: operator
status_page_alertmanager_password: ""
# CA that verifies the certificates of Alertmanager and Prometheus.
status_page_ca_file: /etc/langflow-ha/tls/ca.crt

# Seconds. A node that is off delays the page by `connect`, and a hung node by `answer`.
status_page_limits:
  fresh: 2.0
  connect: 1.0
  report: 5.0
  answer: 6.0

status_page_no_log: true
status_page_tenant_hosts: {}
