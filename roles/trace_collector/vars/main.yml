---
__trace_collector_program: /usr/local/bin/langflow-ha-collector
__trace_collector_host: "{{ trace_collector_address | url_host }}"
__trace_collector_state: /var/lib/langflow-ha-traces
__trace_collector_mutual_tls:
  cert_file: "{{ trace_collector_tls_directory }}/node.crt"
  key_file: "{{ trace_collector_tls_directory }}/node.key"

# Batching happens after the disk queue, so that accepted spans survive a crash. The exporter retries until the store answers, limited only by the
# queue size.
__trace_collector_delivery:
  compression: gzip
  timeout: 10s
  sending_queue:
    storage: file_storage
    queue_size: "{{ trace_collector_queue_requests }}"
    num_consumers: 1
    batch: {flush_timeout: 2s, min_size: 200, max_size: 2000}
  retry_on_failure: {initial_interval: 1s, max_interval: 30s, max_elapsed_time: 0s}
# The collector splits keys at "::", which a node named by its IPv6 address contains.
__trace_collector_exporters: >-
  {%- set found = {} -%}
  {%- for store in trace_collector_stores -%}
  {%- set tls = __trace_collector_mutual_tls | combine({'ca_file': trace_collector_tls_directory ~ '/ca.crt'}) -%}
  {%- set _ = found.update({'otlp_http/' ~ store.name | replace(':', '_'): __trace_collector_delivery | combine({'endpoint': store.url, 'tls': tls})}) -%}
  {%- endfor -%}
  {%- if trace_collector_forward_url -%}
  {%- set forward = {'traces_endpoint': trace_collector_forward_url, 'headers': trace_collector_forward_headers} -%}
  {%- set _ = found.update({'otlp_http/forward': __trace_collector_delivery | combine(forward)}) -%}
  {%- endif -%}
  {{- found -}}
