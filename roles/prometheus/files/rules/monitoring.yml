---
# Alerts on the monitoring stack itself.
groups:
  - name: langflow-monitoring
    rules:
      - alert: LangflowDeadMansSwitch
        expr: vector(1)
        labels: {severity: none, level: seconds}
        annotations:
          summary: "The alerting works"
          description: "Fires always. When it stops arriving, Prometheus, Alertmanager or the way out is broken."
          runbook_url: docs/runbooks/LangflowDeadMansSwitch.md
      - alert: LangflowAlertsUndelivered
        # Alertmanager abandons a notification after five minutes and starts the next. A lasting fault therefore puts a failure into every window,
        # while a single failure leaves the window before `for` has elapsed.
        expr: increase(alertmanager_notifications_failed_total[10m]) > 0
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "Alertmanager on {{ $labels.node }} cannot deliver by {{ $labels.integration }}"
          description: "Somebody is not told of what fires."
          runbook_url: docs/runbooks/LangflowAlertsUndelivered.md
      - alert: LangflowExporterBlind
        expr: max(langflow_exporter_up) == 0
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The metrics of flows cannot be read"
          description: "The database is away, or a look takes longer than it may."
          runbook_url: docs/runbooks/LangflowExporterBlind.md
      - alert: LangflowPrometheusRejects
        expr: >-
          prometheus_config_last_reload_successful == 0
          or increase(prometheus_rule_evaluation_failures_total[10m]) > 0
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Prometheus on {{ $labels.node }} does not work by its present rules"
          description: "It goes on with the last good configuration, or a rule fails."
          runbook_url: docs/runbooks/LangflowPrometheusRejects.md
      - alert: LangflowLogsBehind
        expr: langflow_ha_ship_lag_seconds > 300
        for: 2m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Logs of {{ $labels.node }} do not reach the store on {{ $labels.store }}"
          description: "They wait in the node's journal, for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/LangflowLogsBehind.md
