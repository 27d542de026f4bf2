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
      # With the policy prefer_local, most members are backup servers.
      - record: langflow:pool_ready:max
        expr: >-
          max by (pool) (label_replace(
            sum by (node, proxy) ({__name__=~"haproxy_backend_(active|backup)_servers",job="haproxy",proxy=~"langflow_(editor|runner|worker)"}),
            "pool", "$1", "proxy", "langflow_(.*)"))
      - record: langflow:pool_runs_shed:ratio_rate2m
        expr: >-
          sum by (pool) (label_replace(
            rate(haproxy_backend_connection_errors_total{job="haproxy",proxy=~"langflow_(runs.*|shed)_(editor|runner|worker)"}[2m]),
            "pool", "$1", "proxy", ".*_(.*)"))
          / sum by (pool) (label_replace(
            rate(haproxy_backend_sessions_total{job="haproxy",proxy=~"langflow_(runs.*|shed)_(editor|runner|worker)"}[2m]),
            "pool", "$1", "proxy", ".*_(.*)")) >= 0
      # LangflowOverloaded for one pool. The overload receiver reads the label `pool`.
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
      # LangFlow needs some minutes to start after the promotion of a standby site.
      - alert: LangflowPoolEmpty
        expr: langflow:pool_ready:max{pool="runner"} == 0 unless on () last_over_time(langflow:site_standby:newest[3m])
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "No member of the pool {{ $labels.pool }} is ready"
          description: "Flow runs through the API get HTTP 503, unless the editors are allowed to take them."
          runbook_url: docs/runbooks/LangflowPoolEmpty.md
      - alert: LangflowPoolEmpty
        expr: langflow:pool_ready:max{pool!="runner"} == 0 unless on () last_over_time(langflow:site_standby:newest[3m])
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "No member of the pool {{ $labels.pool }} is ready"
          description: "The runners take the pool's requests. Without workers, triggers and schedules wait."
          runbook_url: docs/runbooks/LangflowPoolEmpty.md
