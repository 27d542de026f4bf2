---
# Status page.
status_page_node_name: "{{ __name }}"
status_page_address: "{{ __address }}"
status_page_site: "{{ __site_name }}"
status_page_served: "{{ __is.balancer }}"
status_page_vip_addresses: "{{ __vip_addresses }}"
status_page_alertmanagers: "{{ __alertmanagers | map('regex_replace', '^', 'https://') | list }}"
status_page_prometheus_urls: "{{ status_page_alertmanagers | map('regex_replace', ':9093$', ':9090') | list }}"
status_page_run_window: "{{ __exporter_limits.window | default(300) }}"
status_page_alertmanager_password: "{{ secret_monitoring_password }}"
status_page_tenant_hosts: "{{ __tenants | items2dict(key_name='name', value_name='host') }}"
status_page_nodes: "{{ __members | nodes_with_groups(__pools) }}"
