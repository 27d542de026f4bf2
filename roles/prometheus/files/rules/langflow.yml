---
# Flow behaviour over hours, compared with last week and with the error budget.
groups:
  - name: langflow-promises
    rules:
      - alert: LangflowP99OverBaseline
        expr: >-
          langflow:run_duration_seconds:p99_1h
          > on (flow_id) group_left () (1.1 * max by (flow_id) (last_over_time(langflow:run_duration_seconds:p99_baseline[1h])))
          and on (flow_id) langflow:runs:increase1h >= 100
        for: 30m
        labels: {severity: warning, level: hours}
        annotations:
          summary: "P99 latency of flow {{ $labels.flow }} is {{ $value | humanizeDuration }}, over 10 % above its baseline"
          description: "The slowest runs of this flow take longer than usual. The baseline is the mean of the seven days before yesterday."
          runbook_url: docs/runbooks/LangflowP99OverBaseline.md
      # HAProxy cannot tell flows apart. While one is contained, the errors of all runs count only for the warning below.
      - alert: LangflowErrorBudgetBurn
        expr: >-
          langflow:edge_errors:ratio_rate1h > 14.4 * 0.001
          and langflow:edge_errors:ratio_rate5m > 14.4 * 0.001
          unless (
            langflow:edge_errors:ratio_rate5m - langflow:edge_run_errors:ratio_rate5m <= 14.4 * 0.001
            and on () (
              last_over_time(langflow_ha_flow_contained{tenant="",source="operator"}[10m])
              or time() - last_over_time(langflow_ha_flow_incident_timestamp_seconds{tenant=""}[10m]) < 3600
            )
          )
        for: 2m
        labels: {severity: critical, level: hours}
        annotations:
          summary: "{{ $value | humanizePercentage }} of requests failed in the last hour"
          description: "Users get 5xx responses. At this rate, the 30-day error budget (0.1 % of requests) is used up within about two days."
          runbook_url: docs/runbooks/LangflowErrorBudgetBurn.md
      - alert: LangflowErrorBudgetBurn
        expr: >-
          langflow:edge_errors:ratio_rate6h > 6 * 0.001
          and langflow:edge_errors:ratio_rate30m > 6 * 0.001
        for: 15m
        labels: {severity: warning, level: hours}
        annotations:
          summary: "{{ $value | humanizePercentage }} of requests failed in the last six hours"
          description: "Users get 5xx responses. At this rate, the 30-day error budget (0.1 % of requests) is used up within five days."
          runbook_url: docs/runbooks/LangflowErrorBudgetBurn.md
      - alert: LangflowFlowFailing
        # At ten runs an hour, runs can be ten minutes apart, so the last result is kept until the next run.
        expr: >-
          last_over_time(langflow:run_errors:ratio_rate5m[5m]) > 0.2 and on (flow_id) langflow:runs:increase1h >= 10
          or last_over_time(langflow:run_errors:always[20m])
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the runs of flow {{ $labels.flow }} are failing"
          description: "For ten minutes, over 20 % of this flow's runs have ended with a component error, or a rarely used flow fails every time. The cluster itself may be healthy."
          runbook_url: docs/runbooks/LangflowFlowFailing.md
      # Use the node that ran the latest comparison. Another node may still export an older result.
      # Keeps the last value, so that a database failover does not resolve the alert.
      - alert: LangflowFlowContained
        expr: >-
          time() - max by (tenant, flow_id, flow, owner, component) (last_over_time(langflow_ha_flow_incident_timestamp_seconds[2m]))
          < 3600
        labels: {severity: warning, level: minutes}
        annotations:
          summary: >-
            Flow {{ $labels.flow }} of {{ or $labels.owner "no user" }}{{ with $labels.tenant }} in the tenant {{ . }}{{ end }}
            was isolated{{ with $labels.component }} because of {{ . }}{{ end }}
          description: "A run of flow {{ $labels.flow_id }} blocked or crashed its worker, or used too much CPU time or memory."
          runbook_url: docs/runbooks/LangflowFlowContained.md
      - alert: LangflowFlowsDiffer
        expr: >-
          max(langflow_ha_flows_different and on (node)
          langflow_ha_flows_looked_timestamp_seconds == scalar(max(langflow_ha_flows_looked_timestamp_seconds))) > 0
          unless on () langflow:site_standby:newest
        labels: {severity: warning, level: hours}
        annotations:
          summary: "{{ $value }} flows in LangFlow differ from Git"
          description: "Someone edited these flows in LangFlow, or pushed from another controller. The changed flows are live, and the next push would overwrite them."
          runbook_url: docs/runbooks/LangflowFlowsDiffer.md
      - alert: LangflowFlowsUnwatched
        expr: time() - max(langflow_ha_flows_looked_timestamp_seconds) > 26 * 3600 unless on () langflow:site_standby:newest
        labels: {severity: warning, level: hours}
        annotations:
          summary: "The flows have not been compared with Git for {{ $value | humanizeDuration }}"
          description: "The drift check on the controller does not run, or fails before it has a result. Edits made in LangFlow go unnoticed."
          runbook_url: docs/runbooks/LangflowFlowsUnwatched.md
