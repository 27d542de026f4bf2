---
argument_specs:
  main:
    short_description: TLS termination and load balancing in front of LangFlow.
    options:
      haproxy_node_name:
        type: str
        default: "{{ inventory_hostname | member_name }}"
        description: This node's name in C(haproxy_servers), if it also runs LangFlow.
      haproxy_address:
        type: str
        required: true
        description: This node's internal address, for statistics and metrics.
      haproxy_servers:
        type: list
        elements: dict
        default: []
        description: "LangFlow's nodes."
        options:
          name:
            type: str
            required: true
            description: Name of the node, and of the server in HAProxy.
          address:
            type: str
            required: true
            description: Address of the node.
      haproxy_tenants:
        description: >-
          Further LangFlows, chosen by host name. Each has name, host, port, nodes (server names, the active one first), requests,
          requests_per_credential and token_public_key. Their certificates are in the directory tenants of haproxy_tls_directory.
        type: list
        elements: dict
        default: []
      haproxy_pools:
        type: dict
        default: {}
        description: >-
          Names of C(haproxy_servers) by pool: C(editor), C(runner) and optionally C(worker). Each server is in one pool. Empty means that every
          server takes every request.
      haproxy_runs_on_editors:
        type: bool
        default: false
        description: Whether the editors take the runners' requests while no runner is alive. Otherwise those requests get 503.
      haproxy_keep_pools:
        type: bool
        default: true
        description: Whether a rolling restart or upgrade stops before it drains the last ready server of a pool.
      haproxy_server_port:
        type: int
        default: 7868
        description: TLS port of LangFlow, on the node's backend proxy.
      haproxy_backend_policy:
        type: str
        default: balance
        choices: [balance, prefer_local]
        description: "balance means all serve; prefer_local means this node's LangFlow serves, or else the first live one."
      haproxy_agent_port:
        type: int
        default: 7951
        description: "Port of the health agent on LangFlow's nodes that answers agent checks; 0 means none."
      haproxy_agent_inter_ms:
        type: int
        default: 1000
        description: Milliseconds between agent checks.
      haproxy_node_header:
        type: str
        default: x-langflow-node
        description: >-
          A request with this header goes to the named node, if that node is up and not drained. Other values are ignored. Empty disables the header.
      haproxy_certificate_file:
        type: path
        default: /etc/langflow-ha/tls/edge.pem
        description: Certificate, chain and key in one file; must be there before the role runs.
      haproxy_peer_address:
        type: str
        default: ""
        description: >-
          The other site's VIP, in the address family of C(haproxy_address). Requests go there while only that site has a live LangFlow. Empty
          means that there is no other site.
      haproxy_peer_port:
        type: int
        default: 8443
        description: Port on which the balancers of both sites accept forwarded requests. It requires a client certificate.
      haproxy_tls_directory:
        type: path
        default: /etc/langflow-ha/tls
        description: Directory with ca.crt, node.crt and node.key, for the connections between the sites.
      haproxy_bind_ipv6:
        type: bool
        default: true
        description: Listen on IPv6 too, where the kernel has it.
      haproxy_platform_version:
        type: str
        default: "3.0"
        description: Version of HAProxy that the node's operating system ships.
      haproxy_http2:
        type: bool
        default: "{{ haproxy_platform_version is version('3.0', '>=') }}"
        description: >-
          Whether to offer HTTP/2. Off with HAProxy 2.6 (Debian 12), which tells clients that a POST is safe to retry after LangFlow died processing it.
      haproxy_http_port:
        type: int
        default: 80
        description: Port that redirects to HTTPS.
      haproxy_https_port:
        type: int
        default: 443
        description: Port of the service.
      haproxy_stats_port:
        type: int
        default: 8404
        description: Internal port for metrics, statistics, /live and /usable.
      haproxy_stats_password:
        type: str
        required: true
        no_log: true
        description: Password of user admin on the statistics page.
      haproxy_status_servers:
        type: list
        elements: dict
        default: []
        description: Nodes that serve the status page C(/ha/); empty means that there is none.
        options:
          name:
            type: str
            required: true
            description: Name of the node, and of the server in HAProxy.
          address:
            type: str
            required: true
            description: Address of the node.
      haproxy_status_port:
        type: int
        default: 7954
        description: Port of the status page on those nodes.
      haproxy_status_networks:
        type: list
        elements: str
        default: []
        description: Networks that may see the status page. Others get a 403 before they are asked for a password.
      haproxy_status_user:
        type: str
        default: operator
        description: User name for the status page.
      haproxy_status_password:
        type: str
        default: ""
        no_log: true
        description: Password for the status page.
      haproxy_trace_sample_percent:
        description: Percentage (0 to 100) of requests that LangFlow traces, among those without a `traceparent` from the client.
        type: float
        default: 0
      haproxy_trace_flows:
        description: >-
          Flows whose requests are always traced, regardless of the client's decision. Give the ID or the name in the path. An entry that starts with
          a slash is a path prefix.
        type: list
        elements: str
        default: []
      haproxy_hsts_seconds:
        type: int
        default: 31536000
        description: max-age of Strict-Transport-Security; 0 means no header.
      haproxy_admission_control:
        type: bool
        default: true
        description: Limit each LangFlow's requests in flight by the lag of its event loop and database; queue the rest briefly, then shed it with 503.
      haproxy_admission_target_lag_ms:
        type: int
        default: 200
        description: Lag of a LangFlow (about the latency of a light API request) above which its limit for runs falls. The rest of the API tolerates four times as much.
      haproxy_admission_max_in_flight:
        type: int
        default: 200
        description: Upper bound of a node's limit for runs, and of its limit for other requests.
      haproxy_run_queue_timeout_ms:
        type: int
        default: 60000
        description: >-
          Longest wait of a queued run or webhook for a free slot, which must cover the start of a whole burst.
          Requests that find the queue full are shed at once.
      haproxy_default_database_wait_seconds:
        type: int
        default: 15
        description: Default of `haproxy_database_wait_seconds`.
      haproxy_database_wait_seconds:
        type: int
        default: "{{ haproxy_default_database_wait_seconds }}"
        description: >-
          How long API requests are queued after the primary is lost. After that they get 503 immediately. 0 disables the queue.
          The default follows the backend proxy only with an external database.
      haproxy_max_waiting_requests:
        type: int
        default: 1000
        description: Maximum number of API requests that wait for a primary or a switchover; further ones get 503.
      haproxy_database_probe_port:
        type: int
        default: 8405
        description: Port on which the LangFlow nodes' backend proxies report whether they reach a primary.
      haproxy_default_body_bytes:
        type: int
        default: 268435456
        description: Default of `haproxy_max_body_bytes`.
      haproxy_max_body_bytes:
        type: int
        default: "{{ haproxy_default_body_bytes }}"
        description: Largest request body, with or without a Content-Length. LangFlow needs up to three times as much memory for it.
      haproxy_small_body_bytes:
        type: int
        default: 2097152
        description: Largest request body without a valid login or API key. Larger bodies count as large uploads.
      haproxy_largest_bodies_at_once:
        type: int
        default: 2
        description: Large uploads in flight may add up to this many times haproxy_max_body_bytes; further ones get 429.
      haproxy_body_timeout_seconds:
        type: int
        default: 10
        description: Time for a body's first 15 KB. After that, the client may be silent for three times as long.
      haproxy_min_body_bytes_per_second:
        type: int
        default: 4096
        description: A body that arrives more slowly is ended with 408. Time in a queue does not count.
      haproxy_connections_per_address:
        type: int
        default: 1000
        description: Open connections of one client address; further ones get 429.
      haproxy_uploads_per_address:
        type: int
        default: 50
        description: Bodies of more than 16 KB that one client address may be sending at once; further ones wait, then get 429.
      haproxy_unlimited_networks:
        type: list
        elements: str
        default: []
        description: Networks without the limits per address, such as an office behind one address.
      haproxy_trusted_proxies:
        type: list
        elements: str
        default: []
        description: Addresses or networks of HTTP proxies in front of the virtual IP. Their X-Forwarded-For header gives the client's address.
      haproxy_proxy_protocol_networks:
        type: list
        elements: str
        default: []
        description: Addresses or networks of TCP proxies in front of the virtual IP. They must start each connection with a PROXY protocol header.
      haproxy_cors_origins:
        type: list
        elements: str
        default: []
        description: Web sites whose pages may call the API with an API key, as https://name or https://name:port. `*` allows all.
      haproxy_frame_ancestors:
        type: list
        elements: str
        default: []
        description: Web sites that may show LangFlow in a frame, as https://name, https://name:port or https://*.domain.
      haproxy_content_sources:
        type: list
        elements: str
        default: []
        description: >-
          Web sites from which the editor and the playground may load images, audio and video, as https://name, https://name:port or
          https://*.domain. `*` allows all. Scripts come only from LangFlow.
      haproxy_maxconn:
        type: int
        default: 4000
        description: Maximum number of concurrent client connections.
      haproxy_check_inter_ms:
        type: int
        default: 800
        description: Milliseconds between health checks.
      haproxy_alive_inter_ms:
        type: int
        default: 2000
        description: Milliseconds between liveness checks of a LangFlow that is not ready. They matter only when no LangFlow is ready.
      haproxy_alive_timeout_ms:
        type: int
        default: 5000
        description: Timeout of the liveness check. It is long because every LangFlow is slow under overload.
      haproxy_check_fastinter_ms:
        type: int
        default: 200
        description: Milliseconds between health checks while a server is changing state.
      haproxy_check_timeout_ms:
        type: int
        default: 1000
        description: Timeout of a health check.
      haproxy_check_fall:
        type: int
        default: 2
        description: Consecutive failed checks that mark a server down.
      haproxy_check_rise:
        type: int
        default: 2
        description: Consecutive successful checks that mark a server up.
      haproxy_slowstart_seconds:
        type: int
        default: 10
        description: A recovered server reaches its full share after this time.
      haproxy_connect_timeout_ms:
        type: int
        default: 1000
        description: Timeout for connecting to LangFlow.
      haproxy_run_timeout_seconds:
        type: int
        default: 300
        description: The longest flow run. The timeouts for runs, WebSockets, reloads and drains follow it.
      haproxy_server_timeout_seconds:
        type: int
        default: "{{ haproxy_run_timeout_seconds | int + 30 }}"
        description: Inactivity timeout of a flow run or a stream.
      haproxy_read_timeout_seconds:
        type: int
        default: 30
        description: Inactivity timeout of a plain read, which is then retried on another server.
      haproxy_tunnel_timeout_seconds:
        type: int
        default: "{{ [3600, haproxy_run_timeout_seconds | int + 30] | max }}"
        description: Inactivity timeout of a WebSocket.
      haproxy_hard_stop_seconds:
        type: int
        default: "{{ haproxy_run_timeout_seconds | int + 60 }}"
        description: Maximum time that the old process gets to finish its requests after a reload.
      haproxy_drain_seconds:
        type: int
        default: "{{ haproxy_run_timeout_seconds | int + 30 }}"
        description: How long drain.yml waits for requests in flight.
      haproxy_no_log:
        type: bool
        default: true
        description: Hide tasks that handle the password.
      haproxy_requests_per_address:
        type: int
        default: 0
        description: API requests that a client address (IPv6 by /64) may send in a window; 0 = no limit.
      haproxy_requests_per_credential:
        type: int
        default: 0
        description: API requests that may carry the same API key or token in a window; 0 = no limit.
      haproxy_rate_window_seconds:
        type: int
        default: 10
        description: Sliding window of the rate limits, and the value of Retry-After.
      haproxy_rate_limit_mode:
        type: str
        default: enforce
        choices: [enforce, count]
        description: Whether a request over a rate limit gets 429, or is only marked in the log.
      haproxy_own_addresses:
        type: list
        elements: str
        default: []
        description: Addresses without any rate limit, from which the site probes itself.
      haproxy_balancers:
        type: list
        elements: dict
        default: []
        description: The balancers that share the counters of the rate limits, each with name and address.
      haproxy_counters_port:
        type: int
        default: 8406
        description: Port on which the balancers exchange these counters. Both ends present their node certificate.
      haproxy_ready_port:
        type: int
        default: 8407
        description: Port of the readiness URL for an external load balancer.
      haproxy_ready_agent_port:
        type: int
        default: 7950
        description: HTTP port of the local health agent, which says whether this balancer is active.
      haproxy_ready_overlap_seconds:
        type: int
        default: 0
        description: How long a healthy balancer stays ready after another has taken over. 0 means no readiness URL.
      haproxy_ready_tls:
        type: bool
        default: false
        description: Whether the readiness URL uses HTTPS, with the site's certificate. On 127.0.0.1 it always uses HTTP.
      haproxy_ready_proxy_protocol:
        type: bool
        default: true
        description: Whether checks of the readiness URL from `haproxy_proxy_protocol_networks` start with a PROXY protocol header.
      haproxy_sso_issuer:
        description: Issuer of the single sign-on provider. Empty turns single sign-on off.
        type: str
        default: ""
      haproxy_sso_public_url:
        description: URL of the site, at which a browser starts to sign in.
        type: str
        default: ""
      haproxy_sso_port:
        description: Port of oauth2-proxy on 127.0.0.1.
        type: int
        default: 4180
      haproxy_sso_login_key:
        description: Secret with which the balancers sign the name of a single sign-on login.
        type: str
        default: ""
        no_log: true
      haproxy_token_public_key:
        type: str
        default: ""
        description: RSA public key (PEM) that verifies access tokens on the routes that run flows. Empty = no verification.

  drain:
    short_description: Drain a server on this balancer and wait for its requests.
    options:
      haproxy_server:
        type: str
        required: true
        description: Name of the server, as in C(haproxy_servers).
      haproxy_drain_seconds:
        type: int
        default: "{{ haproxy_run_timeout_seconds | int + 30 }}"
        description: How long drain.yml waits for requests in flight.

  spare:
    short_description: Fail if a drain of the server would leave its pool without a ready server.
    options:
      haproxy_server:
        type: str
        required: true
        description: Name of the server, as in C(haproxy_servers).

  undrain:
    short_description: Return a drained server to service on this balancer.
    options:
      haproxy_server:
        type: str
        required: true
        description: Name of the server, as in C(haproxy_servers).

  hold:
    short_description: Queue API requests for a limited time during a switchover.
    options:
      haproxy_hold_on:
        type: list
        elements: str
        required: true
        description: Inventory names of the balancers. Unreachable balancers are skipped.
      haproxy_hold_seconds:
        type: int
        required: true
        description: Maximum time to queue requests, up to 30. Queueing ends earlier when LangFlow becomes unready and then ready again. 0 ends it now.

  restart:
    short_description: Restart HAProxy and wait until it answers.
    options:
      haproxy_stats_port:
        type: int
        default: 8404
        description: Internal port for metrics, statistics, /live and /usable.

  reload:
    short_description: Reload the configuration and certificates without losing a request.
    options: {}

  leave:
    short_description: Stop and disable HAProxy on a node that is no longer a balancer.
    options: {}
