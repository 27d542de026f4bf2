---
# Precomputed series that alerts and dashboards query often.
groups:
  # Host resource usage.
  - name: langflow-node-series
    interval: 1m
    rules:
      - record: node:cpu_busy:ratio_rate5m
        expr: 1 - avg by (node) (rate(node_cpu_seconds_total{mode="idle"}[5m]))
      - record: node:memory_used:ratio
        expr: 1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes
      - record: node:gpu_memory_used:ratio
        expr: langflow_ha_gpu_memory_used_bytes / langflow_ha_gpu_memory_total_bytes
      - record: node:filesystem_used:ratio
        expr: >-
          1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|iso9660"}
          / (node_filesystem_size_bytes - node_filesystem_free_bytes + node_filesystem_avail_bytes)
      # The minimum ignores temporary files, such as those of a restore test.
      - record: node:filesystem_growth:ratio_1d
        expr: min_over_time(node:filesystem_used:ratio[6h]) - min_over_time(node:filesystem_used:ratio[6h] offset 1d)
      # Uses the smaller growth of the last two days, so that a single step, such as an upgrade, is not a trend.
      - record: node:filesystem_full:days
        expr: >-
          (1 - node:filesystem_used:ratio)
          / ((node:filesystem_growth:ratio_1d <= last_over_time(node:filesystem_growth:ratio_1d[6h] offset 1d)
          or last_over_time(node:filesystem_growth:ratio_1d[6h] offset 1d)) > 0)
      # Relative to this Prometheus's clock. The kernel's own offset means nothing on a node without a time source.
      - record: node:clock_offset:seconds
        expr: node_time_seconds{job="node"} - timestamp(node_time_seconds{job="node"})
      - record: node:disk_busy:ratio_rate5m
        expr: rate(node_disk_io_time_seconds_total{device!~"loop.*|ram.*|zram.*"}[5m])
  # Every exporter counts the same runs, so take the maximum, never the sum.
  - name: langflow-flows
    interval: 1m
    rules:
      - record: langflow:runs:rate5m
        expr: max by (flow_id, flow, result) (rate(langflow_runs_total[5m]))
      - record: langflow:runs:increase1h
        expr: sum by (flow_id) (max by (flow_id, result) (increase(langflow_runs_total[1h])))
      # `>= 0` drops the NaN of a period without runs. A single NaN would make the weekly mean NaN too.
      - record: langflow:run_errors:ratio_rate5m
        expr: >-
          sum by (flow_id, flow) (langflow:runs:rate5m{result="error"}) / sum by (flow_id, flow) (langflow:runs:rate5m) >= 0
      - record: langflow:run_duration_seconds:p99_1h
        expr: >-
          histogram_quantile(0.99, max by (flow_id, flow, le) (rate(langflow_run_duration_seconds_bucket[1h]))) >= 0
      - record: langflow:run_duration_seconds:p50_1h
        expr: >-
          histogram_quantile(0.5, max by (flow_id, flow, le) (rate(langflow_run_duration_seconds_bucket[1h]))) >= 0
      # Flows without queued runs export no series. Fall back to 0, so that a sudden queue has a value to be compared with.
      # More nodes would not help the runs of isolated and paused flows.
      - record: langflow:runs_queued:sum
        expr: >-
          sum(max by (flow_id) (langflow_runs_pending{state="queued"})
          unless on (flow_id) last_over_time(langflow_ha_flow_contained{tenant=""}[2m]))
          or 0 * (max(langflow_exporter_up) == 1)
  # The baseline is the seven days before yesterday, so that a bad day is not part of its own baseline.
  - name: langflow-baseline
    interval: 15m
    rules:
      - record: langflow:run_duration_seconds:p99_baseline
        expr: avg_over_time(langflow:run_duration_seconds:p99_1h[7d] offset 1d)
      # For flows that run rarely: failures in three different hours, and no success, in the last six hours or four days.
      - record: langflow:run_errors:always
        expr: >-
          group by (flow_id, flow) (
          (count_over_time((increase(langflow_runs_total{result="error"}[1h]) > 0)[6h:1h]) >= 3
          unless on (flow_id) increase(langflow_runs_total{result="success"}[6h]) > 0)
          or (count_over_time((increase(langflow_runs_total{result="error"}[1h]) > 0)[4d:1h]) >= 3
          unless on (flow_id) increase(langflow_runs_total{result="success"}[4d]) > 0))
  # Windows of the error budget. It covers only the first LangFlow, so the responses of the tenants' backends are subtracted.
  - name: langflow-edge
    interval: 30s
    rules:
      - record: langflow:edge_errors:ratio_rate5m
        expr: >-
          (sum(rate(haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}[5m]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!="",code="5xx"}[5m])) or vector(0)))
          / (sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[5m]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!=""}[5m])) or vector(0)))
      # The part of that ratio that consists of runs which reached a LangFlow. Shed runs count as connection errors.
      - record: langflow:edge_run_errors:ratio_rate5m
        expr: >-
          (sum(rate(haproxy_backend_http_responses_total{proxy=~"langflow_runs.*",tenant="",code="5xx"}[5m]))
          - (sum(rate(haproxy_backend_connection_errors_total{proxy=~"langflow_runs.*",tenant=""}[5m])) or vector(0)))
          / (sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[5m]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!=""}[5m])) or vector(0)))
      - record: langflow:edge_errors:ratio_rate30m
        expr: >-
          (sum(rate(haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}[30m]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!="",code="5xx"}[30m])) or vector(0)))
          / (sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[30m]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!=""}[30m])) or vector(0)))
      - record: langflow:edge_errors:ratio_rate1h
        expr: >-
          (sum(rate(haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}[1h]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!="",code="5xx"}[1h])) or vector(0)))
          / (sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[1h]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!=""}[1h])) or vector(0)))
      - record: langflow:edge_errors:ratio_rate6h
        expr: >-
          (sum(rate(haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}[6h]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!="",code="5xx"}[6h])) or vector(0)))
          / (sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[6h]))
          - (sum(rate(haproxy_backend_http_responses_total{tenant!=""}[6h])) or vector(0)))
  - name: langflow-admission
    interval: 30s
    rules:
      - record: langflow:requests_shed:rate5m
        expr: sum(rate(haproxy_backend_connection_errors_total{job="haproxy",proxy=~"langflow.*",tenant=""}[5m]))
      # A short window, so that one burst does not last as long as the alert's `for`.
      - record: langflow:runs_shed:ratio_rate2m
        expr: >-
          sum(rate(haproxy_backend_connection_errors_total{job="haproxy",proxy=~"langflow_(runs|shed).*",tenant=""}[2m]))
          / sum(rate(haproxy_backend_sessions_total{job="haproxy",proxy=~"langflow_(runs|shed).*",tenant=""}[2m])) >= 0
      # Only the VIP's owner has traffic, so the limits of the other balancers mean nothing.
      - record: langflow:run_limit:max
        expr: >-
          max by (server) (haproxy_server_limit_sessions{job="haproxy",proxy=~"langflow_runs(_editor|_runner|_worker)?"} and on (node) langflow_ha_vip_held == 1)
