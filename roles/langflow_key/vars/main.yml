---
__langflow_key_lib: /usr/local/lib/langflow-ha
__langflow_key_node: ["{{ __langflow_key_lib }}/langflow-admin", script, /usr/local/bin/langflow-ha-node]
__langflow_key_both: "{{ {'former': langflow_key_former_secret_key, 'wanted': langflow_key_secret_key} | to_json }}"
