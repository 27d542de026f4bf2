---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/nodes.yml
evaluation_interval: 1m
tests:
  # 10 % of the runs are shed.
  - name: LangflowOverloaded (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+150x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+15x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="n1",proxy="langflow"}', values: "3x60"}
    promql_expr_test:
      - expr: max_over_time(count(ALERTS{alertname="LangflowOverloaded",alertstate="firing"})[15m:15s])
        eval_time: 15m
        exp_samples: [{labels: '{}', value: 1}]
  # 2 % of the runs are shed.
  - name: LangflowOverloaded (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+150x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+3x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="n1",proxy="langflow"}', values: "3x60"}
    promql_expr_test:
      - expr: max_over_time(count(ALERTS{alertname="LangflowOverloaded",alertstate="firing"})[15m:15s])
        eval_time: 15m
        exp_samples: []
  # A burst of one minute.
  - name: LangflowOverloaded (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+150x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0x8 0+150x4 600x46"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="n1",proxy="langflow"}', values: "3x60"}
    promql_expr_test:
      - expr: max_over_time(count(ALERTS{alertname="LangflowOverloaded",alertstate="firing"})[15m:15s])
        eval_time: 15m
        exp_samples: []
  # No LangFlow is ready.
  - name: LangflowOverloaded (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+150x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+150x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="n1",proxy="langflow"}', values: "0x60"}
    promql_expr_test:
      - expr: max_over_time(count(ALERTS{alertname="LangflowOverloaded",alertstate="firing"})[15m:15s])
        eval_time: 15m
        exp_samples: []
  - name: The limit is that of the VIP's holder, and shed requests are those of LangFlow's backends
    interval: 15s
    input_series:
      - {series: 'langflow_ha_vip_held{node="n1"}', values: "1x40"}
      - {series: 'langflow_ha_vip_held{node="n2"}', values: "0x40"}
      - {series: 'haproxy_server_limit_sessions{job="haproxy",node="n1",proxy="langflow_runs",server="n3"}', values: "4x40"}
      - {series: 'haproxy_server_limit_sessions{job="haproxy",node="n2",proxy="langflow_runs",server="n3"}', values: "64x40"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow_runs"}', values: "0+30x40"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="langflow"}', values: "0+15x40"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="n1",proxy="status_page"}', values: "0+15x40"}
    promql_expr_test:
      - expr: langflow:run_limit:max
        eval_time: 10m
        exp_samples: [{labels: 'langflow:run_limit:max{server="n3"}', value: 4}]
      - expr: round(langflow:requests_shed:rate5m, 0.01)
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 3}]
