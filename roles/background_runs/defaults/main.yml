---
# Required, with no default: background_runs_node_name, background_runs_members, background_runs_langflows,
# background_runs_database_password.

background_runs_tenants: []
background_runs_repeatable_flows: []
background_runs_lease_seconds: 14
background_runs_fallback_seconds: "{{ [360, 4 * background_runs_lease_seconds | int] | max }}"

background_runs_listen_addresses: [127.0.0.1]
background_runs_http_port: 7953
background_runs_agent_port: 7950
# Ports probed on an unresponsive node: the backend proxy, the health agent, SSH.
background_runs_ports: [7868, 7950, 22]

background_runs_database_host: 127.0.0.1
background_runs_database_port: 5432
background_runs_database_name: langflow
background_runs_database_user: langflow
background_runs_database_sslmode: verify-full
background_runs_ca_file: /etc/langflow-ha/tls/ca.crt

# Seconds. A dead host's runs are lost after about fresh + silent_for, or silent_for after the database is writable again.
background_runs_limits:
  tick: 0.2
  poll: 0.7
  timeout: 1.0
  fresh: 2.5
  silent_for: 8.0
  stagger: 2.0
  stall: 2.0

# This link exists while the unit is active and holds its invocation ID.
background_runs_invocation: /run/systemd/units/invocation:langflow.service
background_runs_python: /opt/langflow/current/venv/bin/python
background_runs_journal_bytes: 1048576
background_runs_no_log: true
background_runs_external_database: {}
