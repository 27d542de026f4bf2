---
# Inventory variables for tests/test_users.py. The machine that runs the tests has the first address of the lab's network.
haproxy_cors_origins: [https://shop.example.org]
haproxy_frame_ancestors: [https://intranet.example.org]
haproxy_trusted_proxies: ["{{ vip_ipv4.split('.')[:3] | join('.') }}.1"]
# A peer that sends the PROXY protocol can send nothing else, so this is an address that only the test uses.
haproxy_proxy_protocol_networks: 127.0.0.9
langflow_logins_per_minute: 12
langflow_proxy_url: "http://{{ haproxy_trusted_proxies[0] }}:11490"
langflow_no_proxy_hosts: ["{{ haproxy_trusted_proxies[0] }}"]
langflow_flows_s3_endpoint: "http://{{ haproxy_trusted_proxies[0] }}:11491"
langflow_run_timeout_seconds: 360
langflow_mcp_servers_locked: false
langflow_mcp_sse_enabled: true
langflow_mcp_allowed_packages: [mcp-server-time]
langflow_listeners_enabled: true
