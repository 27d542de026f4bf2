---
__drain_marker: "/etc/langflow/drained{{ '@' ~ drain_tenant if drain_tenant else '' }}"
__drain_command: "/usr/local/bin/langflow-ha-node drain-wait --tenant={{ drain_tenant | quote }}"
