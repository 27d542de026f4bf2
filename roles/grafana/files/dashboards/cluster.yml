---
uid: langflow-cluster
title: LangFlow · cluster
rows:
  - title: Current state
    panels:
      - {title: Failover possible, kind: stat, queries: {"1 = yes": max(langflow_ha_failover_possible)}}
      - {title: Virtual IP owners, kind: stat, queries: {owners: sum(langflow_ha_vip_held)}}
      - {title: PostgreSQL primaries, kind: stat, queries: {primaries: sum(patroni_primary)}}
      - {title: Ready LangFlow nodes, kind: stat, queries: {ready: 'sum(langflow_ha_check_ok{check="langflow"})'}}
      - {title: Firing alerts, kind: stat, empty: no alert is firing, queries: {"{{alertname}}": 'count by (alertname) (ALERTS{alertstate="firing",severity!="none"})'}}
  - title: User impact
    panels:
      - {title: Probe success through the virtual IP, max: 1, queries: {"{{instance}}": 'probe_success{job="probe_api"}'}}
      - title: Probe latency
        unit: s
        queries: {"{{instance}}": 'probe_duration_seconds{job="probe_api"}'}
      - title: Failed requests
        unit: percentunit
        queries:
          5 minutes: langflow:edge_errors:ratio_rate5m
          1 hour: langflow:edge_errors:ratio_rate1h
  - title: Nodes
    panels:
      - {title: Health agent is up, max: 1, queries: {"{{node}}": 'up{job="agent"}'}}
      - {title: Consecutive health check failures, queries: {"{{node}} {{check}}": langflow_ha_check_consecutive_failures}}
      - {title: Restarts of a hung LangFlow per hour, queries: {"{{node}}": 'increase(langflow_ha_langflow_restarts_total[1h])'}}
      - {title: Graceful restarts of LangFlow per hour, queries: {"{{node}}": 'increase(langflow_ha_langflow_recycles_total[1h])'}}
