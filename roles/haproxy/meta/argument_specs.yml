---
argument_specs:
  main:
    short_description: The edge, TLS and balancing in front of LangFlow.
    options:
      haproxy_node_name:
        type: str
        default: "{{ inventory_hostname }}"
        description: This node, as it appears in C(haproxy_servers) where it runs LangFlow too.
      haproxy_address:
        type: str
        required: true
        description: Own inner address; statistics and metrics listen on it.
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
      haproxy_server_port:
        type: int
        default: 7860
        description: Port of LangFlow.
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
          A request with this header goes to the node that it names, when that one is up and not drained; any other value
          changes nothing. Empty means no such header.
      haproxy_certificate_file:
        type: path
        default: /etc/langflow-ha/tls/edge.pem
        description: Certificate, chain and key in one file; must be there before the role runs.
      haproxy_bind_ipv6:
        type: bool
        default: true
        description: Listen on IPv6 too, where the kernel has it.
      haproxy_http2:
        type: bool
        default: "{{ ansible_facts['distribution_major_version'] is version('13', '>=') }}"
        description: >-
          Offer HTTP/2. Not with HAProxy 2.6 (Debian 12), which tells clients that a POST on which LangFlow died is safe to send again.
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
        description: Inner port of metrics, statistics, liveness and usability.
      haproxy_stats_password:
        type: str
        required: true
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
        description: Name that the status page asks for.
      haproxy_status_password:
        type: str
        default: ""
        no_log: true
        description: Password of that name.
      haproxy_trace_sample_percent:
        description: >-
          How many percent of the requests LangFlow shall record as traces, 0 to 100, of those whose client has not decided
          by a `traceparent` of its own.
        type: float
        default: 0
      haproxy_trace_flows:
        description: >-
          Flows of which every request is recorded, whatever its client says, by id or by the name in the path; with a slash at
          its beginning, the beginning of a path.
        type: list
        elements: str
        default: []
      haproxy_hsts_seconds:
        type: int
        default: 31536000
        description: Age in Strict-Transport-Security; 0 means no header.
      haproxy_admission_control:
        type: bool
        default: true
        description: Limit each LangFlow's requests in flight by the lag of its event loop; queue the rest briefly, then shed it with 503.
      haproxy_admission_target_lag_ms:
        type: int
        default: 200
        description: Latency of a LangFlow's /health above which its limit for runs falls. The rest of the API tolerates twice as much.
      haproxy_admission_max_in_flight:
        type: int
        default: 200
        description: Upper bound of a node's limit for runs, and of its limit for other requests.
      haproxy_run_queue_timeout_ms:
        type: int
        default: 15000
        description: Longest wait of a queued run for a free slot. Runs that find the queue full are shed at once.
      haproxy_database_wait_seconds:
        type: int
        default: 15
        description: How long after the loss of the primary API requests are queued; then they get 503 at once. 0 turns the queue off.
      haproxy_max_waiting_requests:
        type: int
        default: 1000
        description: Most API requests that wait for a primary or a switchover; further ones get 503.
      haproxy_database_probe_port:
        type: int
        default: 8405
        description: Port of the LangFlow nodes' local proxies, which tell whether they reach a primary.
      haproxy_max_body_bytes:
        type: int
        default: 268435456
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
        description: Time for a body's first 16 KB. After that, the client may be silent for three times as long.
      haproxy_min_body_bytes_per_second:
        type: int
        default: 4096
        description: A body that arrives more slowly is ended with 408.
      haproxy_connections_per_address:
        type: int
        default: 1000
        description: Open connections of one client address; further ones get 429.
      haproxy_uploads_per_address:
        type: int
        default: 50
        description: Bodies of more than 16 KB that one client address may be sending at once; further ones get 429.
      haproxy_unlimited_networks:
        type: list
        elements: str
        default: []
        description: Networks without the limits per address, such as a reverse proxy in front of the virtual IP.
      haproxy_maxconn:
        type: int
        default: 4000
        description: Connections of clients at once.
      haproxy_check_inter_ms:
        type: int
        default: 800
        description: Milliseconds between health checks.
      haproxy_alive_inter_ms:
        type: int
        default: 2000
        description: Milliseconds between checks whether a LangFlow that is not ready is alive; it decides only when none is ready.
      haproxy_alive_timeout_ms:
        type: int
        default: 5000
        description: One that takes longer to say that it is alive is taken for dead. Long, because on overloaded machines all are slow.
      haproxy_check_fastinter_ms:
        type: int
        default: 200
        description: The same while a server is changing state.
      haproxy_check_timeout_ms:
        type: int
        default: 1000
        description: A health check that takes longer has failed.
      haproxy_check_fall:
        type: int
        default: 2
        description: Failed checks in a row that take a server out.
      haproxy_check_rise:
        type: int
        default: 2
        description: Good checks in a row that take it back.
      haproxy_slowstart_seconds:
        type: int
        default: 10
        description: A server that returns gets its full share after this time.
      haproxy_connect_timeout_ms:
        type: int
        default: 1000
        description: Longest connect to LangFlow.
      haproxy_server_timeout_seconds:
        type: int
        default: 330
        description: "Longest silence of a flow's run or a stream."
      haproxy_read_timeout_seconds:
        type: int
        default: 30
        description: Longest silence of a plain read; then another server is asked.
      haproxy_tunnel_timeout_seconds:
        type: int
        default: 3600
        description: Longest silence of a WebSocket.
      haproxy_hard_stop_seconds:
        type: int
        default: 360
        description: After a reload, the old process finishes its requests for this long at most.
      haproxy_drain_seconds:
        type: int
        default: 330
        description: How long drain.yml waits for requests in flight.
      haproxy_no_log:
        type: bool
        default: true
        description: Hide tasks that handle the password.

  drain:
    short_description: Take a server out of this balancer and wait for its requests.
    options:
      haproxy_server:
        type: str
        required: true
        description: Name of the server, as in C(haproxy_servers).
      haproxy_drain_seconds:
        type: int
        default: 330
        description: How long drain.yml waits for requests in flight.

  undrain:
    short_description: Give a server back to this balancer.
    options:
      haproxy_server:
        type: str
        required: true
        description: Name of the server, as in C(haproxy_servers).

  hold:
    short_description: Let requests to the API wait while a duty is handed over, for a bounded time.
    options:
      haproxy_hold_on:
        type: list
        elements: str
        required: true
        description: Inventory names of the balancers; one that does not answer is passed over.
      haproxy_hold_seconds:
        type: int
        required: true
        description: For how long at most, up to 30. It ends before, when LangFlow was not ready for a moment and is again; 0 ends it now.

  restart:
    short_description: Restart HAProxy and wait until it answers.
    options:
      haproxy_stats_port:
        type: int
        default: 8404
        description: Inner port of metrics, statistics, liveness and usability.

  reload:
    short_description: Read configuration and certificates anew, without losing a request.
    options: {}

  leave:
    short_description: Stop HAProxy for good on a node that is no balancer any more.
    options: {}
