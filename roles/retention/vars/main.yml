---
__retention_enabled: "{{ retention_trace_days | int > 0 or retention_message_days | int > 0 }}"
__retention_script: /etc/langflow-ha/retention.sql
__retention_unit: /etc/systemd/system/langflow-ha-retention
