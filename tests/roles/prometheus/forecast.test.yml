---
# Days of samples, so the rules are evaluated rarely.
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/nodes.yml
evaluation_interval: 30m
# The alert must see the sample of the same round: the previous one is stale.
group_eval_order: [langflow-node-series, langflow-nodes]
tests:
  - name: LangflowDiskFullSoon (warning) fires
    interval: 30m
    input_series:
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/"}', values: "0.3+0.001x150"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskFullSoon",severity="warning",alertstate="firing"})
        eval_time: 60h
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
      - expr: round(node:filesystem_full:days)
        eval_time: 60h
        exp_samples: [{labels: '{node="n1",mountpoint="/"}', value: 12}]
  - name: LangflowDiskFullSoon (warning) does not
    interval: 30m
    input_series:
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/slow"}', values: "0.3+0.0001x150"}
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/upgraded-today"}', values: "0.3x90 0.7x60"}
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/upgraded-yesterday"}', values: "0.3x40 0.7x110"}
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/shrinks"}', values: "0.7-0.001x150"}
      - {series: 'node:filesystem_used:ratio{node="n1",mountpoint="/new"}', values: "_x100 0.3+0.01x50"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskFullSoon",severity="warning",alertstate="firing"})
        eval_time: 60h
        exp_samples: []
