---
# Alerts on the monitoring stack itself.
groups:
  - name: langflow-monitoring
    rules:
      - alert: LangflowDeadMansSwitch
        expr: vector(1)
        labels: {severity: none, level: seconds}
        annotations:
          summary: "Alerting works (this alert always fires)"
          description: "No action is needed while this alert arrives. If it stops arriving, Prometheus, Alertmanager or the connection to the external service is broken."
          runbook_url: docs/runbooks/LangflowDeadMansSwitch.md
      - alert: LangflowAlertsUndelivered
        # Alertmanager abandons a notification after five minutes and starts the next. A lasting fault therefore puts a failure into every window,
        # while a single failure leaves the window before `for` has elapsed.
        expr: increase(alertmanager_notifications_failed_total[10m]) > 0
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "Alertmanager on {{ $labels.node }} cannot deliver {{ $labels.integration }} notifications"
          description: "The receiver is unreachable or rejects the notifications, so it may miss firing alerts. The status page still lists them."
          runbook_url: docs/runbooks/LangflowAlertsUndelivered.md
      - alert: LangflowExporterBlind
        expr: max(langflow_exporter_up) == 0 unless on () langflow:site_standby:newest
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "No flow exporter can read LangFlow's database"
          description: "The database is unreachable, or the exporter's query times out. Flow metrics are unavailable, so the alerts on flows and queued runs cannot fire."
          runbook_url: docs/runbooks/LangflowExporterBlind.md
      - alert: LangflowPrometheusRejects
        expr: >-
          prometheus_config_last_reload_successful == 0
          or increase(prometheus_rule_evaluation_failures_total[10m]) > 0
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Prometheus on {{ $labels.node }} rejected its configuration or cannot evaluate a rule"
          description: "After a rejected reload, Prometheus keeps using the last valid configuration. An alert whose rule fails cannot fire from this node."
          runbook_url: docs/runbooks/LangflowPrometheusRejects.md
      - alert: LangflowLogsBehind
        expr: langflow_ha_ship_lag_seconds > 300
        for: 2m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Logs of {{ $labels.node }} are not reaching the log store on {{ $labels.store }}"
          description: "The oldest undelivered line is {{ $value | humanizeDuration }} old. The lines wait in the node's journal, and are lost if the journal rotates them out."
          runbook_url: docs/runbooks/LangflowLogsBehind.md
