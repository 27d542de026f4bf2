---
# Balancers and the virtual IP.
haproxy_address: "{{ __address }}"
haproxy_servers: "{{ __members.langflow }}"
haproxy_backend_policy: "{{ 'prefer_local' if langflow_ha_mode | default('active_active') == 'active_standby' else 'balance' }}"
haproxy_run_timeout_seconds: "{{ __longest_run }}"
haproxy_stats_password: "{{ secret_haproxy_stats_password }}"
haproxy_status_servers: "{{ __members.balancer }}"
haproxy_status_networks: "{{ __operators }}"
haproxy_status_password: "{{ secret_status_page_password }}"
# The other site's firewall knows this node by its address, so the VIP must be of the same family. The IPv4 VIP is listed first.
haproxy_peer_address: "{{ __peer.vip_addresses[-1 if ':' in __address else 0] if __paired else '' }}"
keepalived_address: "{{ __address }}"
keepalived_members: "{{ __members.balancer }}"
keepalived_interface: "{{ vip_interface | default('') }}"
keepalived_router_id: "{{ 0 if __external_balancer else vip_router_id }}"
keepalived_vip_ipv4: "{{ vip_ipv4 }}"
keepalived_vip_ipv6: "{{ vip_ipv6 | default('') }}"
keepalived_timing: "{{ vip_timing | default('balanced') }}"
keepalived_base_priority: "{{ vip_base_priority | default(0) }}"
keepalived_served_by: haproxy.service
keepalived_hosts: "{{ groups['balancer'] | default([]) }}"
keepalived_drain_seconds: "{{ haproxy_run_timeout_seconds | int + 30 }}"
# Keepalived must track the file that the agent writes.
keepalived_tracked_file: /run/langflow-ha/vip-weight
health_agent_weight_file: "{{ keepalived_tracked_file }}"
# The drain and the VIP move (slower with less frequent adverts) must finish within 1 s, when clients retry their connection.
keepalived_leave_command: [/usr/local/libexec/langflow-ha-haproxy, leave, "{{ '0.3' if keepalived_timing == 'conservative' else '0.5' }}"]
