---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/monitoring.yml
evaluation_interval: 1m
tests:
  - name: LangflowDeadMansSwitch (none) fires
    interval: 15s
    input_series:
      - {series: 'up{job="node"}', values: "1x10"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDeadMansSwitch",severity="none",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="none"}', value: 1}]
  - name: LangflowAlertsUndelivered (critical) fires
    interval: 15s
    input_series:
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",node="n1",integration="email"}', values: "0+1x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowAlertsUndelivered",severity="critical",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # A notification is retried for five minutes before it counts as failed.
  - name: LangflowAlertsUndelivered (critical) fires
    interval: 15s
    input_series:
      - series: 'alertmanager_notifications_failed_total{job="alertmanager",node="n1",integration="email"}'
        values: "0x20 1x20 2x20 3x20 4x20 5x20 6x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowAlertsUndelivered",severity="critical",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # One notification was lost, and the next arrived.
  - name: LangflowAlertsUndelivered (critical) does not
    interval: 15s
    input_series:
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",node="n1",integration="email"}', values: "0x39 1x100"}
    promql_expr_test:
      - expr: max_over_time(count(ALERTS{alertname="LangflowAlertsUndelivered",severity="critical",alertstate="firing"})[30m:1m])
        eval_time: 30m
        exp_samples: []
  - name: LangflowAlertsUndelivered (critical) does not
    interval: 15s
    input_series:
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",node="n1",integration="email"}', values: "5x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowAlertsUndelivered",severity="critical",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: LangflowExporterBlind (warning) fires
    interval: 15s
    input_series:
      - {series: 'langflow_exporter_up{job="langflow_exporter",node="n1"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowExporterBlind",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowExporterBlind (warning) does not
    interval: 15s
    input_series:
      - {series: 'langflow_exporter_up{job="langflow_exporter",node="n1"}', values: "0x100"}
      - {series: 'langflow_exporter_up{job="langflow_exporter",node="n2"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowExporterBlind",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowPrometheusRejects (warning) fires
    interval: 15s
    input_series:
      - {series: 'prometheus_config_last_reload_successful{job="prometheus",node="n1"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowPrometheusRejects",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowPrometheusRejects (warning) does not
    interval: 15s
    input_series:
      - {series: 'prometheus_config_last_reload_successful{job="prometheus",node="n1"}', values: "1x100"}
      - {series: 'prometheus_rule_evaluation_failures_total{job="prometheus",node="n1"}', values: "3x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowPrometheusRejects",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowLogsBehind (warning) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_ship_lag_seconds{job="ship",node="n1",store="n2"}', values: "0+15x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowLogsBehind",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowLogsBehind (warning) does not
    interval: 15s
    input_series:
      - {series: 'langflow_ha_ship_lag_seconds{job="ship",node="n1",store="n2"}', values: "0 200 290 0 0 250 0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowLogsBehind",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
