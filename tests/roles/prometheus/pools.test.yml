---
rule_files:
  - ../../../roles/prometheus/files/rules/pools.yml
evaluation_interval: 30s
tests:
  # The runners shed 10 % of their runs, and the editors none.
  - name: LangflowPoolOverloaded (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_runs_runner"}', values: "0+135x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed_runner"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed_runner"}', values: "0+15x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_runs_editor"}', values: "0+1500x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_runs_editor"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "2x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "2x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolOverloaded",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{pool="runner"}', value: 1}]
  # The workers' CPUs are busy, and the editors' are idle.
  - name: LangflowPoolOverloaded (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_server_weight{job="haproxy",node="b1",proxy="langflow_worker",server="l5"}', values: "100x60"}
      - {series: 'haproxy_server_weight{job="haproxy",node="b2",proxy="langflow_worker",server="l5"}', values: "100x60"}
      - {series: 'haproxy_server_weight{job="haproxy",node="b1",proxy="langflow_editor",server="l1"}', values: "100x60"}
      - {series: 'node:cpu_busy:ratio_rate5m{node="l5"}', values: "0.95x60"}
      - {series: 'node:cpu_busy:ratio_rate5m{node="l1"}', values: "0.1x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolOverloaded",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{pool="worker"}', value: 1}]
  # No runner is ready, which another node does not fix.
  - name: LangflowPoolOverloaded (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_runs_runner"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_runs_runner"}', values: "0+15x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "2x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolOverloaded",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowPoolEmpty (critical) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolEmpty",alertstate="firing",severity="critical"})
        eval_time: 15m
        exp_samples: [{labels: '{pool="runner"}', value: 1}]
  # Only a backup server is left.
  - name: LangflowPoolEmpty (critical) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolEmpty",alertstate="firing",severity="critical"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowPoolEmpty (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "2x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_runner"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolEmpty",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: [{labels: '{pool="editor"}', value: 1}]
  # A standby site.
  - name: LangflowPoolEmpty (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_editor"}', values: "0x60"}
      - {series: 'langflow:site_standby:newest', values: "1x60"}
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="LangflowPoolEmpty",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: []
