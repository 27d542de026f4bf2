---
uid: langflow-flows
title: LangFlow · flows
# Both exporters count the same runs, so take the maximum, never the sum.
choices:
  flow: label_values(langflow_runs_total, flow)
rows:
  - title: Runs
    panels:
      - title: Runs per second, last five minutes
        empty: no flow has run yet
        queries: {"{{flow}}": 'max by (flow) (langflow_throughput{flow=~"$flow"})'}
      - title: Share of runs that failed
        unit: percentunit
        empty: no run in the last five minutes
        queries: {"{{flow}}": 'max by (flow) (langflow_error_rate{flow=~"$flow"})'}
      - title: Runs per hour
        empty: no flow has run yet
        queries: {"{{flow}} {{result}}": 'max by (flow, result) (increase(langflow_runs_total{flow=~"$flow"}[1h]))'}
  - title: Run duration
    panels:
      - title: P50, one hour
        unit: s
        empty: no run in the last hour
        queries: {"{{flow}}": 'langflow:run_duration_seconds:p50_1h{flow=~"$flow"}'}
      - title: P99, one hour
        unit: s
        empty: no run in the last hour
        queries: {"{{flow}}": 'langflow:run_duration_seconds:p99_1h{flow=~"$flow"}'}
      - title: P99 relative to last week's baseline
        unit: percentunit
        empty: no baseline or no recent run
        queries: {"{{flow}}": 'max by (flow) (langflow:run_duration_seconds:p99_1h{flow=~"$flow"}) / max by (flow) (langflow:run_duration_seconds:p99_baseline)'}
  - title: Background runs and tokens
    panels:
      - title: Unfinished background runs
        empty: no unfinished run
        queries: {"{{flow}} {{state}}": 'max by (flow, state) (langflow_runs_pending{flow=~"$flow"})'}
      - {title: Age of the oldest queued run, unit: s, queries: {oldest: max(langflow_oldest_queued_run_seconds)}}
      - title: Tokens per minute
        empty: no flow has run yet
        queries: {"{{flow}}": '60 * max by (flow) (rate(langflow_run_tokens_total{flow=~"$flow"}[5m]))'}
  - title: Flow exporter
    panels:
      - {title: Database readable (1 = yes), kind: stat, queries: {"{{node}}": langflow_exporter_up}}
      - {title: Database poll duration, unit: s, queries: {"{{node}}": langflow_exporter_look_seconds}}
