---
# This node's name in haproxy_servers, if it also runs LangFlow.
haproxy_node_name: "{{ inventory_hostname | member_name }}"
# LangFlow's nodes: [{name: n1, address: 192.0.2.11}, ...]
haproxy_servers: []
haproxy_server_port: 7868
# Names of haproxy_servers by pool: {editor: [n1, n2], runner: [n3, n4]}, and optionally worker; {} = no pools.
haproxy_pools: {}
haproxy_tenants: []
haproxy_runs_on_editors: false
haproxy_keep_pools: true
# balance: all serve. prefer_local: this node's LangFlow serves, or else the first live one.
haproxy_backend_policy: balance
# Port of the health agent on LangFlow's nodes that answers agent checks; 0 = none.
haproxy_agent_port: 7951
haproxy_agent_inter_ms: 1000
# A request with this header goes to the named node, if that node is up and not drained; "" = disabled.
haproxy_node_header: x-langflow-node
# Certificate, chain and key in one file; must be there before the role runs.
haproxy_certificate_file: /etc/langflow-ha/tls/edge.pem
haproxy_bind_ipv6: true
haproxy_platform_version: "3.0"
# Off with HAProxy 2.6: if LangFlow dies during a request, it tells HTTP/2 clients that a retry is safe,
# even for a POST that was already executed (haproxy#3414).
haproxy_http2: "{{ haproxy_platform_version is version('3.0', '>=') }}"
haproxy_http_port: 80
haproxy_https_port: 443
# Internal port: /metrics, /stats (user admin), /live, /usable; on haproxy_address and 127.0.0.1.
haproxy_stats_port: 8404
# Nodes that serve the status page: [{name: n1, address: 192.0.2.11}, ...]; [] = no status page.
haproxy_status_servers: []
haproxy_status_port: 7954
# Access to the status page requires an address in these networks, and this user and password.
haproxy_status_networks: []
haproxy_status_user: operator
haproxy_status_password: ""
# Trace sampling: this percentage of the requests without a traceparent from the client, and all requests to these flows
# (by ID or by the name in the path) and paths (starting with a slash).
haproxy_trace_sample_percent: 0
haproxy_trace_flows: []
# Strict-Transport-Security; 0 = no header.
haproxy_hsts_seconds: 31536000
haproxy_maxconn: 4000
# A frozen LangFlow is marked down after at most
#   inter + check_timeout + (fall - 1) * (fastinter + check_timeout) = 3.0 s;
# a busy one stays up if its check answers within 1 s.
haproxy_check_inter_ms: 800
# The liveness check of a LangFlow that is not ready. It matters only when no LangFlow is ready.
haproxy_alive_inter_ms: 2000
haproxy_alive_timeout_ms: 5000
haproxy_check_fastinter_ms: 200
haproxy_check_timeout_ms: 1000
haproxy_check_fall: 2
haproxy_check_rise: 2
# A recovered server reaches its full share after this time.
haproxy_slowstart_seconds: 10
haproxy_connect_timeout_ms: 1000
# The longest flow run. The timeouts below follow it.
haproxy_run_timeout_seconds: 300
# Inactivity timeout of a flow run or a stream.
haproxy_server_timeout_seconds: "{{ haproxy_run_timeout_seconds | int + 30 }}"
# Inactivity timeout of a plain read (GET, no stream), which is then retried on another server.
haproxy_read_timeout_seconds: 30
# Inactivity timeout of a WebSocket.
haproxy_tunnel_timeout_seconds: "{{ [3600, haproxy_run_timeout_seconds | int + 30] | max }}"
# Maximum time that the old process gets to finish its requests after a reload.
haproxy_hard_stop_seconds: "{{ haproxy_run_timeout_seconds | int + 60 }}"
# How long drain.yml waits for requests in flight.
haproxy_drain_seconds: "{{ haproxy_run_timeout_seconds | int + 30 }}"
haproxy_no_log: true

# Admission control; meta/argument_specs.yml describes each variable.
haproxy_admission_control: true
haproxy_admission_target_lag_ms: 200
haproxy_admission_max_in_flight: 200
haproxy_run_queue_timeout_ms: 60000

# Database failover; meta/argument_specs.yml describes each variable.
haproxy_default_database_wait_seconds: 15
haproxy_database_wait_seconds: "{{ haproxy_default_database_wait_seconds }}"
haproxy_max_waiting_requests: 1000
haproxy_database_probe_port: 8405

# Limits per request and per client; meta/argument_specs.yml describes each variable.
haproxy_default_body_bytes: 268435456
haproxy_max_body_bytes: "{{ haproxy_default_body_bytes }}"
haproxy_small_body_bytes: 2097152
haproxy_largest_bodies_at_once: 2
haproxy_body_timeout_seconds: 10
haproxy_min_body_bytes_per_second: 4096
haproxy_connections_per_address: 1000
haproxy_uploads_per_address: 50
haproxy_unlimited_networks: []

# Proxies in front, and pages of other web sites; meta/argument_specs.yml describes each variable.
haproxy_trusted_proxies: []
haproxy_proxy_protocol_networks: []
haproxy_cors_origins: []
haproxy_frame_ancestors: []
haproxy_content_sources: []

# A second site; meta/argument_specs.yml describes each variable.
haproxy_peer_address: ""
haproxy_peer_port: 8443
haproxy_tls_directory: /etc/langflow-ha/tls

# Rate limits and token verification; meta/argument_specs.yml describes each variable.
haproxy_requests_per_address: 0
haproxy_requests_per_credential: 0
haproxy_rate_window_seconds: 10
haproxy_rate_limit_mode: enforce
haproxy_own_addresses: []
haproxy_balancers: []
haproxy_counters_port: 8406
haproxy_ready_port: 8407
haproxy_ready_agent_port: 7950
haproxy_ready_overlap_seconds: 0
haproxy_ready_tls: false
haproxy_ready_proxy_protocol: true
haproxy_token_public_key: ""

# Single sign-on (docs/gateway.md).
haproxy_sso_issuer: ""
haproxy_sso_public_url: ""
haproxy_sso_port: 4180
haproxy_sso_login_key: ""
