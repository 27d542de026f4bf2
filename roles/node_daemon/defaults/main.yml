---
# Required, with no default: node_daemon_name, node_daemon_program, node_daemon_config, node_daemon_notify.

node_daemon_user: ""
node_daemon_home: /nonexistent
node_daemon_secrets: ""
node_daemon_no_log: true
