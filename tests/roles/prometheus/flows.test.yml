---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/langflow.yml
evaluation_interval: 1m
tests:
  - name: LangflowFlowFailing (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="success"}', values: "0+7x100"}
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="error"}', values: "0+3x100"}
      - {series: 'langflow_runs_total{node="n2",flow_id="f",flow="F",result="success"}', values: "0+7x100"}
      - {series: 'langflow_runs_total{node="n2",flow_id="f",flow="F",result="error"}', values: "0+3x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowFailing",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
      # Two exporters count the same runs: ten a minute, not twenty.
      - expr: langflow:runs:increase1h
        eval_time: 90m
        exp_samples: [{labels: 'langflow:runs:increase1h{flow_id="f"}', value: 600}]
  - name: LangflowFlowFailing (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="success"}', values: "0+9x100"}
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="error"}', values: "0+1x100"}
      # A flow that nobody uses fails now and then.
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="error"}', values: "0x80 1x20"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowFailing",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  # One run every two hours. The first flow always fails, and the second has succeeded in between.
  - name: LangflowFlowFailing (warning) does not
    interval: 10m
    input_series:
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="error"}', values: "0x2 1x11 2x11 3x11"}
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="error"}', values: "0x2 1x11 2x11 3x11"}
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="success"}', values: "0x20 1x18"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowFailing",severity="warning",alertstate="firing"})
        eval_time: 4h
        exp_samples: []
  - name: LangflowFlowFailing (warning) fires
    interval: 10m
    input_series:
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="error"}', values: "0x2 1x11 2x11 3x11"}
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="error"}', values: "0x2 1x11 2x11 3x11"}
      - {series: 'langflow_runs_total{node="n1",flow_id="g",flow="G",result="success"}', values: "0x20 1x18"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowFailing",severity="warning",alertstate="firing"})
        eval_time: 5h30m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # Two runs every six minutes, and all fail.
  - name: LangflowFlowFailing (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="success"}', values: "0x80"}
      - series: 'langflow_runs_total{node="n1",flow_id="f",flow="F",result="error"}'
        values: "0x5 2x5 4x5 6x5 8x5 10x5 12x5 14x5 16x5 18x5 20x5 22x5 24x5"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowFailing",severity="warning",alertstate="firing"})
        eval_time: 70m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowErrorBudgetBurn (critical) fires
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}', values: "0+600x120"}
      - {series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}', values: "0+12x120"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 2h
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowErrorBudgetBurn (critical) does not
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}', values: "0+600x120"}
      # A burst that is over.
      - {series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}', values: "0x60 0+100x20 2000x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 2h
        exp_samples: []
  - name: LangflowErrorBudgetBurn (warning) fires
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}', values: "0+1000x500"}
      - {series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}', values: "0+8x500"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",alertstate="firing"})
        eval_time: 8h
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowErrorBudgetBurn (warning) does not
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}', values: "0+1000x500"}
      - {series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}', values: "0+4x500"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="warning",alertstate="firing"})
        eval_time: 8h
        exp_samples: []
  - name: LangflowFlowsDiffer (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_ha_flows_different{node="n1"}', values: "2x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "1200x100"}
      # n2 has an older result than n1, and n3 has no result yet.
      - {series: 'langflow_ha_flows_different{node="n2"}', values: "0x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n2"}', values: "600x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n3"}', values: "60x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowsDiffer",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowFlowsDiffer (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_ha_flows_different{node="n1"}', values: "0x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "1200x100"}
      - {series: 'langflow_ha_flows_different{node="n2"}', values: "2x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n2"}', values: "600x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowsDiffer",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowFlowsUnwatched (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "-100000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowsUnwatched",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowFlowsUnwatched (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "-100000x100"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n2"}', values: "-80000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowsUnwatched",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowFlowContained (warning) fires
    interval: 1m
    input_series:
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x57 stale"
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n2",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x57 stale"
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",tenant="acme",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x70"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowContained",severity="warning",alertstate="firing"})
        eval_time: 58m
        exp_samples: [{labels: '{severity="warning"}', value: 2}]
  - name: LangflowFlowContained (warning) does not
    interval: 1m
    input_series:
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x70"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="operator"}'
        values: "1x70"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowContained",severity="warning",alertstate="firing"})
        eval_time: 61m
        exp_samples: []
  - name: LangflowFlowContained (warning) fires
    interval: 1m
    input_series:
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",tenant="acme",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x5"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowFlowContained",severity="warning",alertstate="firing"})
        eval_time: 2m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
    alert_rule_test:
      - alertname: LangflowFlowContained
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, level: minutes, tenant: acme, flow_id: f, flow: Mail, owner: alice, component: If-Else}
            exp_annotations:
              summary: Flow Mail of alice in the tenant acme was isolated because of If-Else
              description: A run of flow f blocked or crashed its worker, or used too much CPU time or memory.
              runbook_url: docs/runbooks/LangflowFlowContained.md
  # The errors are those of runs, and a flow is paused or has had an incident.
  - name: LangflowErrorBudgetBurn (critical) does not
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}'
        values: "0+600x20"
      - series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_http_responses_total{proxy="langflow_runs",code="5xx"}'
        values: "0+60x20"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="operator"}'
        values: "1x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowErrorBudgetBurn (critical) does not
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}'
        values: "0+600x20"
      - series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_http_responses_total{proxy="langflow_runs",code="5xx"}'
        values: "0+60x20"
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "0x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  # Neither an old incident nor a tenant's flow excuses them.
  - name: LangflowErrorBudgetBurn (critical) fires
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}'
        values: "0+600x20"
      - series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_http_responses_total{proxy="langflow_runs",code="5xx"}'
        values: "0+60x20"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="incident"}'
        values: "1x20"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="operator",tenant="acme"}'
        values: "1x20"
      - series: 'langflow_ha_flow_incident_timestamp_seconds{node="n1",flow_id="f",flow="Mail",owner="alice",component="If-Else"}'
        values: "-4000x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # Other requests and shed runs still count.
  - name: LangflowErrorBudgetBurn (critical) fires
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}'
        values: "0+600x20"
      - series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_http_responses_total{proxy="langflow_runs",code="5xx"}'
        values: "0+30x20"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="operator"}'
        values: "1x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowErrorBudgetBurn (critical) fires
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_requests_total{node="n1",proxy="edge"}'
        values: "0+600x20"
      - series: 'haproxy_frontend_http_responses_total{node="n1",proxy="edge",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_http_responses_total{proxy="langflow_runs",code="5xx"}'
        values: "0+60x20"
      - series: 'haproxy_backend_connection_errors_total{proxy="langflow_runs"}'
        values: "0+30x20"
      - series: 'langflow_ha_flow_contained{flow_id="f",source="operator"}'
        values: "1x20"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowErrorBudgetBurn",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
