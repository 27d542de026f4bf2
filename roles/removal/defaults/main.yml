---
removal_nodes: []
removal_yes: ""
removal_accept: []
# systemd unit patterns in stop order: units that serve traffic first, their dependencies last.
removal_units:
  - langflow.service
  - langflow-ha-agent.service
  - keepalived.service
  - haproxy.service
  - langflow-ha-*.timer
  - langflow-ha-*.path
  - langflow-ha-*.socket
  - langflow-ha-*.service
  - patroni.service
  - valkey-sentinel.service
  - redis-sentinel.service
  - valkey-server.service
  - redis-server.service
  - backend-proxy.service
  - prometheus*.service
# The firewall stays, or the node would be unprotected.
removal_kept_units: [langflow-ha-firewall.service]
removal_moved_units: []
