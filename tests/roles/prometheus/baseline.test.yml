---
# Eight and a half days in which all runs took up to 1 s, then half of them (or one in a hundred) take up to 1.5 s. On the fifth
# day there were none for two hours.
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/langflow.yml
evaluation_interval: 15m
# With 15-minute steps, an alert finds no sample if it is evaluated before its series is recorded.
group_eval_order: [langflow-node-series, langflow-flows, langflow-baseline, langflow-edge, langflow-promises]
tests:
  - name: LangflowP99OverBaseline (warning) fires
    interval: 15m
    input_series:
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="0.5"}', values: "0x860"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="1"}', values: "0+1000x400 400000x7 401000+1000x407 808500+500x40"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="1.5"}', values: "0+1000x400 400000x7 401000+1000x451"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="+Inf"}', values: "0+1000x400 400000x7 401000+1000x451"}
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="success"}', values: "0+1000x400 400000x7 401000+1000x451"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowP99OverBaseline",severity="warning",alertstate="firing"})
        eval_time: 207h
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
      - expr: round(langflow:run_duration_seconds:p99_baseline, 0.001)
        eval_time: 207h
        exp_samples: [{labels: '{flow_id="f",flow="F"}', value: 0.995}]
      - expr: round(langflow:run_duration_seconds:p99_1h, 0.001)
        eval_time: 207h
        exp_samples: [{labels: '{flow_id="f",flow="F"}', value: 1.49}]
  - name: LangflowP99OverBaseline (warning) does not
    interval: 15m
    input_series:
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="0.5"}', values: "0x860"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="1"}', values: "0+1000x400 400000x7 401000+1000x407 808989+989x40"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="1.5"}', values: "0+1000x400 400000x7 401000+1000x451"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="f",flow="F",le="+Inf"}', values: "0+1000x400 400000x7 401000+1000x451"}
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="success"}', values: "0+1000x400 400000x7 401000+1000x451"}
      # Much slower than last week, but hardly used: ninety runs an hour.
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="g",flow="G",le="1"}', values: "0+22x816 17952x40"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="g",flow="G",le="60"}', values: "0+22x860"}
      - {series: 'langflow_run_duration_seconds_bucket{node="n1",flow_id="g",flow="G",le="+Inf"}', values: "0+22x860"}
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="success"}', values: "0+22x860"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowP99OverBaseline",severity="warning",alertstate="firing"})
        eval_time: 207h
        exp_samples: []
