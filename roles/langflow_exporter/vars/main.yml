---
__langflow_exporter_code: "{{ __node_daemon_code }}"
