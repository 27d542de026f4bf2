---
flow_report_limit: 10
flow_report_release: /opt/langflow/current
flow_report_running_release: /opt/langflow/current
flow_report_instances: [""]
flow_report_admin: /usr/local/lib/langflow-ha/langflow-admin
flow_report_admin_options: []
flow_report_accept_variable: ""
