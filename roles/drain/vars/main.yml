---
__drain_marker: "/etc/langflow/drained{{ '@' ~ drain_tenant if drain_tenant else '' }}"
__drain_command: "wait_for_runs.py --tenant={{ drain_tenant | quote }}"
