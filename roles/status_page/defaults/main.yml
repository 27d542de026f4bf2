---
# Required, so without a default here: status_page_node_name, status_page_address, status_page_nodes, status_page_site.

# Whether this node also serves the page. Every node serves its own report to the others.
status_page_served: false
status_page_port: 7954
status_page_vip_addresses: []
# Base URLs of the Alertmanagers, such as http://ADDRESS:9093. If empty, the page says that there is no alerting.
status_page_alertmanagers: []
status_page_alertmanager_user: operator
# Empty if the Alertmanagers need no password.
status_page_alertmanager_password: ""
# CA that verifies the certificate of an Alertmanager with HTTPS.
status_page_ca_file: /etc/langflow-ha/tls/ca.crt

# Seconds. A node that is off delays the page by `connect`, and a hung node by `answer`.
status_page_limits:
  fresh: 2.0
  connect: 1.0
  report: 5.0
  answer: 6.0

status_page_code: /opt/langflow-ha/lib/langflow-ha.pyz
status_page_no_log: true
