---
# Status page.
status_page_node_name: "{{ __name }}"
status_page_address: "{{ __address }}"
status_page_site: "{{ __site_name }}"
status_page_served: "{{ __is.balancer }}"
status_page_vip_addresses: "{{ __vip_addresses }}"
status_page_alertmanagers: "{{ __alertmanagers | map('regex_replace', '^', 'https://') | list }}"
status_page_prometheus_urls: "{{ status_page_alertmanagers | map('regex_replace', ':9093$', ':9090') | list }}"
status_page_run_window: "{{ langflow_exporter_limits.window | default(300) }}"
status_page_alertmanager_password: "{{ secret_monitoring_password }}"
status_page_tenant_hosts: "{{ __tenants | items2dict(key_name='name', value_name='host') }}"
status_page_nodes: >-
  {%- set parts = {} -%}
  {%- for part, members in __members.items() if part != 'monitoring' -%}
  {%- for member in members -%}
  {{- parts.update({member.name: parts.get(member.name, []) + [part]}) -}}
  {%- endfor -%}
  {%- endfor -%}
  {%- for pool, names in __pools.items() -%}
  {%- for name in names -%}
  {{- parts.update({name: parts.get(name, []) + ['langflow_' ~ pool]}) -}}
  {%- endfor -%}
  {%- endfor -%}
  {%- set nodes = [] -%}
  {%- for member in __members.cluster -%}
  {{- nodes.append(member | combine({'groups': parts[member.name]})) -}}
  {%- endfor -%}
  {{- nodes -}}
