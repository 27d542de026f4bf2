---
groups:
  - name: langflow-pools
    interval: 30s
    rules:
      # 1 for each member of a pool, as the balancers know them.
      - record: langflow:pool_member:info
        expr: >-
          group by (pool, node) (label_replace(label_replace(
            group by (proxy, server) (haproxy_server_weight{job="haproxy",proxy=~"langflow_(editor|runner|worker)"}),
            "pool", "$1", "proxy", "langflow_(.*)"), "node", "$1", "server", "(.*)"))
      - record: langflow:pool_ready:max
        expr: >-
          max by (pool) (label_replace(
            haproxy_backend_active_servers{job="haproxy",proxy=~"langflow_(editor|runner|worker)"}, "pool", "$1", "proxy", "langflow_(.*)"))
      - record: langflow:pool_runs_shed:ratio_rate2m
        expr: >-
          sum by (pool) (label_replace(
            rate(haproxy_backend_connection_errors_total{job="haproxy",proxy=~"langflow_(runs|runs_alive|shed)_(editor|runner|worker)"}[2m]),
            "pool", "$1", "proxy", ".*_(.*)"))
          / sum by (pool) (label_replace(
            rate(haproxy_backend_sessions_total{job="haproxy",proxy=~"langflow_(runs|runs_alive|shed)_(editor|runner|worker)"}[2m]),
            "pool", "$1", "proxy", ".*_(.*)")) >= 0
      # LangflowOverloaded for one pool. The overload hook reads the label `pool`.
      - alert: LangflowPoolOverloaded
        expr: >-
          avg by (pool) (node:cpu_busy:ratio_rate5m * on (node) group_left (pool) langflow:pool_member:info) > 0.9
          or avg by (pool) (avg_over_time(langflow_ha_gpu_utilization_ratio[5m]) * on (node) group_left (pool) langflow:pool_member:info) > 0.9
          or (langflow:pool_runs_shed:ratio_rate2m > 0.05 and on (pool) langflow:pool_ready:max > 0)
        for: 5m
        labels: {severity: warning, level: minutes, scale: out}
        annotations:
          summary: "The pool {{ $labels.pool }} is overloaded: CPU use, GPU use or shed runs at {{ $value | humanizePercentage }}"
          description: "For five minutes, the pool's average CPU or GPU use has been over 90 %, or HAProxy has shed over 5 % of its flow runs."
          runbook_url: docs/runbooks/LangflowPoolOverloaded.md
