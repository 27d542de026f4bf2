---
uid: langflow-balancers
title: LangFlow · balancers and virtual IP
rows:
  - title: Virtual IP
    panels:
      - {title: Who holds it, max: 1, queries: {"{{node}}": langflow_ha_vip_held}}
      - {title: What the agent adds to the priority, queries: {"{{node}}": langflow_ha_vip_weight}}
      - {title: Nodes that reach each other, max: 1, queries: {"{{node}} to {{peer}}": langflow_ha_peer_reachable}}
  - title: Requests at the edge
    panels:
      - title: Per second
        unit: reqps
        queries: {"{{node}}": 'sum by (node) (rate(haproxy_frontend_http_requests_total{proxy="edge"}[5m]))'}
      - title: Answers per second
        unit: reqps
        queries: {"{{code}}": 'sum by (code) (rate(haproxy_frontend_http_responses_total{proxy="edge"}[5m]))'}
      - title: Open connections, streams included
        queries: {"{{node}}": 'sum by (node) (haproxy_frontend_current_sessions{proxy="edge"})'}
      - title: Builds, MCP and live feedback open now
        queries: {"{{node}}": 'sum by (node) (haproxy_backend_current_sessions{job="haproxy",proxy="langflow_sticky"})'}
  - title: LangFlow as HAProxy sees it
    panels:
      - title: In use
        max: 1
        queries: {"{{node}}: {{server}}": 'max by (node, server) (haproxy_server_status{job="haproxy",proxy=~"langflow.*",state="UP"})'}
      - title: Requests open now
        queries: {"{{server}}": 'sum by (server) (haproxy_server_current_sessions{job="haproxy",proxy=~"langflow.*"})'}
      - title: Mean time of an answer, last 1024 requests
        unit: s
        queries: {"{{server}}": 'max by (server) (haproxy_server_total_time_average_seconds{job="haproxy",proxy=~"langflow.*"})'}
      - title: Retried and sent to another
        queries:
          "{{server}} retried": 'sum by (server) (rate(haproxy_server_retry_warnings_total{job="haproxy",proxy=~"langflow.*"}[5m]))'
          "{{server}} redispatched": 'sum by (server) (rate(haproxy_server_redispatch_warnings_total{job="haproxy",proxy=~"langflow.*"}[5m]))'
  - title: Admission control
    panels:
      - title: Flow runs in flight, and their limit
        queries:
          "{{server}} in flight": 'sum by (server) (haproxy_server_current_sessions{job="haproxy",proxy=~"langflow_runs.*"})'
          "{{server}} limit": langflow:run_limit:max
      - title: Flow runs queued
        queries: {queued: 'sum(haproxy_backend_current_queue{job="haproxy",proxy=~"langflow_runs.*"})'}
      - title: Requests shed per second
        unit: reqps
        queries: {shed: "langflow:requests_shed:rate5m"}
