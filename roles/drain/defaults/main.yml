---
drain_tenant: ""
drain_seconds: 300
drain_maintenance_marker: /var/lib/langflow-ha-out
drain_backend_units: []
