---
uid: langflow-balancers
title: LangFlow · balancers and virtual IP
rows:
  - title: Virtual IP
    panels:
      - {title: Virtual IP owner, max: 1, queries: {"{{node}}": langflow_ha_vip_held}}
      - {title: Health agent's weight in the VRRP priority, queries: {"{{node}}": langflow_ha_vip_weight}}
      - {title: Connectivity between nodes, max: 1, queries: {"{{node}} to {{peer}}": langflow_ha_peer_reachable}}
  - title: Requests at the edge
    panels:
      - title: Requests per second
        unit: reqps
        queries: {"{{node}}": 'sum by (node) (rate(haproxy_frontend_http_requests_total{proxy="edge"}[5m]))'}
      - title: Responses per second by status
        unit: reqps
        queries: {"{{code}}": 'sum by (code) (rate(haproxy_frontend_http_responses_total{proxy="edge"}[5m]))'}
      - title: Open connections, including streams
        queries: {"{{node}}": 'sum by (node) (haproxy_frontend_current_sessions{proxy="edge"})'}
      - title: Open sticky requests (builds, MCP, live feedback)
        queries: {"{{node}}": 'sum by (node) (haproxy_backend_current_sessions{job="haproxy",proxy=~"langflow_sticky.*",tenant=""})'}
  - title: LangFlow servers in HAProxy
    panels:
      - title: Server is up
        max: 1
        queries: {"{{node}}: {{server}}": 'max by (node, server) (haproxy_server_status{job="haproxy",proxy=~"langflow.*",tenant="",state="UP"})'}
      - title: Requests in flight
        queries: {"{{server}}": 'sum by (server) (haproxy_server_current_sessions{job="haproxy",proxy=~"langflow.*",tenant=""})'}
      - title: Mean response time, last 1024 requests
        unit: s
        queries: {"{{server}}": 'max by (server) (haproxy_server_total_time_average_seconds{job="haproxy",proxy=~"langflow.*",tenant=""})'}
      - title: Retries and redispatches per second
        queries:
          "{{server}} retried": 'sum by (server) (rate(haproxy_server_retry_warnings_total{job="haproxy",proxy=~"langflow.*",tenant=""}[5m]))'
          "{{server}} redispatched": 'sum by (server) (rate(haproxy_server_redispatch_warnings_total{job="haproxy",proxy=~"langflow.*",tenant=""}[5m]))'
  - title: Admission control
    panels:
      - title: Flow runs in flight, and their limit
        queries:
          "{{server}} in flight": 'sum by (server) (haproxy_server_current_sessions{job="haproxy",proxy=~"langflow_runs.*",tenant=""})'
          "{{server}} limit": langflow:run_limit:max
      - title: Flow runs queued
        queries: {queued: 'sum(haproxy_backend_current_queue{job="haproxy",proxy=~"langflow_runs.*",tenant=""})'}
      - title: Requests shed per second
        unit: reqps
        queries: {shed: "langflow:requests_shed:rate5m"}
