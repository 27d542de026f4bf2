---
rule_files:
  - ../../../roles/prometheus/files/rules/tenants.yml
  - ../../../roles/prometheus/files/rules/recording.yml
evaluation_interval: 30s
tests:
  # Acme is alive but not ready. Beta's standby serves.
  - name: LangflowTenantDown (critical) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow_alive.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow_alive.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantDown",alertstate="firing",severity="critical"})
        eval_time: 15m
        exp_samples: [{labels: '{tenant="acme"}', value: 1}]
  # One balancer is cut off.
  - name: LangflowTenantDown (critical) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b2",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b2",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantDown",alertstate="firing",severity="critical"})
        eval_time: 15m
        exp_samples: []
  # A standby site.
  - name: LangflowTenantDown (critical) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'langflow:site_standby:newest', values: "1x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantDown",alertstate="firing",severity="critical"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowTenantWithoutStandby (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b2",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b2",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantWithoutStandby",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: [{labels: '{tenant="acme"}', value: 1}]
  # The standby has been down for five minutes.
  - name: LangflowTenantWithoutStandby (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "1x40 0x20"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantWithoutStandby",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowTenantOverloaded (warning) fires
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "1x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0+135x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "1x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "1x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow.beta",tenant="beta"}', values: "0+135x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed.beta",tenant="beta"}', values: "0+1x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed.beta",tenant="beta"}', values: "0+1x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow"}', values: "0+135x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed"}', values: "0+500x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed"}', values: "0+500x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantOverloaded",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: [{labels: '{tenant="acme"}', value: 1}]
  # Nothing is ready, which LangflowTenantDown reports.
  - name: LangflowTenantOverloaded (warning) does not
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_active_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_backup_servers{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow.acme",tenant="acme"}', values: "0+135x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
    promql_expr_test:
      - expr: count by (tenant) (ALERTS{alertname="LangflowTenantOverloaded",alertstate="firing",severity="warning"})
        eval_time: 15m
        exp_samples: []
  - name: A tenant's errors and shed runs are not the first LangFlow's
    interval: 15s
    input_series:
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_runs"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_runs"}', values: "0x60"}
      - {series: 'haproxy_backend_sessions_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
      - {series: 'haproxy_backend_connection_errors_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme"}', values: "0+15x60"}
      - {series: 'haproxy_backend_http_responses_total{job="haproxy",node="b1",proxy="langflow_shed.acme",tenant="acme",code="5xx"}', values: "0+15x60"}
      - {series: 'haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}', values: "0+30x60"}
      - {series: 'haproxy_frontend_http_requests_total{proxy="edge"}', values: "0+75x60"}
    promql_expr_test:
      - expr: round(langflow:requests_shed:rate5m, 0.01)
        eval_time: 15m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: round(langflow:runs_shed:ratio_rate2m, 0.01)
        eval_time: 15m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: round(langflow:edge_errors:ratio_rate5m, 0.01)
        eval_time: 15m
        exp_samples: [{labels: '{}', value: 0.25}]
      - expr: round(langflow:edge_errors:ratio_rate6h, 0.01)
        eval_time: 15m
        exp_samples: [{labels: '{}', value: 0.25}]
