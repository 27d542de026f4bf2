---
__drain_marker: "/etc/langflow/drained{{ '@' ~ drain_tenant if drain_tenant else '' }}"
__drain_command: "{{ 'piped/wait_for_runs.py' | node_file | quote }} --tenant={{ drain_tenant | quote }}"
