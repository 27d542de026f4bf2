---
# --- central logs ---
__central_logs: "{{ __monitored and (central_logs | default(false) | bool) }}"
__log_store_version: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/controller/bundle/pins.json') | from_json).victorialogs.version }}
log_store_enabled: "{{ __central_logs and __is.monitoring }}"
log_store_address: "{{ __address }}"
log_store_password: "{{ secret_monitoring_password }}"
log_store_binary: "{{ __artefacts }}/victorialogs-{{ __log_store_version }}-linux-amd64"
log_store_binary_sha256: "{{ lookup('ansible.builtin.file', log_store_binary ~ '.sha256').split()[0] if __central_logs else '' }}"
log_shipper_enabled: "{{ __central_logs }}"
log_shipper_node_name: "{{ __name }}"
log_shipper_listen_addresses: "{{ __metrics_addresses }}"
log_shipper_stores: "{{ __members.monitoring | member_urls(9428) if __central_logs else [] }}"

# --- traces: each LangFlow node has a collector, which sends to the monitoring nodes and to an optional external collector ---
__traces: "{{ traces_enabled | default(false) | bool }}"
__trace_collectors: >-
  {{ (__members.langflow + (__members.monitoring | rejectattr('name', 'in', __members.langflow | map(attribute='name'))))
     if __traces else [] }}
__collector_version: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/controller/bundle/pins.json') | from_json).collector.version }}
trace_collector_enabled: "{{ __name in __trace_collectors | map(attribute='name') }}"
trace_collector_node_name: "{{ __name }}"
trace_collector_address: "{{ __address }}"
trace_collector_binary: "{{ __artefacts }}/collector-{{ __collector_version }}-linux-amd64"
trace_collector_binary_sha256: "{{ lookup('ansible.builtin.file', trace_collector_binary ~ '.sha256').split()[0] if __traces else '' }}"
trace_collector_local_enabled: "{{ __is.langflow }}"
trace_collector_store_enabled: "{{ __traces and __is.monitoring }}"
trace_collector_stores: "{{ __members.monitoring | member_urls(4318) if __traces else [] }}"
trace_collector_forward_url: "{{ trace_forward_url | default('') }}"
trace_collector_forward_headers: "{{ trace_forward_headers | default({}) }}"
trace_collector_listen_addresses: "{{ __metrics_addresses }}"
haproxy_trace_sample_percent: "{{ __trace_sample_percent | float if __traces else 0 }}"
haproxy_trace_flows: "{{ trace_flows | default([]) | as_list if __traces else [] }}"
langflow_trace_endpoint: "{{ 'http://127.0.0.1:4318/v1/traces' if __traces else '' }}"
langflow_trace_sample_ratio: "{{ __trace_sample_percent | float / 100 }}"
# The log store uses the trace ID to find a request's log lines on all nodes.
langflow_trace_ids: "{{ __central_logs }}"
