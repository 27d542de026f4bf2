---
# Failures that users notice within seconds. The health agents and the probes are scraped every 5 s. A VIP failover takes about 1 s, so a successful
# failover pages nobody.
groups:
  - name: langflow-cluster
    interval: 5s
    rules:
      - alert: LangflowNodeDown
        expr: up{job="node"} == 0 and on (node) up{job="agent"} == 0
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "Node {{ $labels.node }} does not answer"
          description: "Neither its node exporter nor its health agent answer."
          runbook_url: docs/runbooks/LangflowNodeDown.md
      - alert: LangflowVipWithoutOwner
        expr: sum(langflow_ha_vip_held) == 0 or absent(langflow_ha_vip_held)
        for: 10s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "Nobody holds the virtual IP"
          description: "Users reach no balancer, although LangFlow may be well."
          runbook_url: docs/runbooks/LangflowVipWithoutOwner.md
      # If only VRRP is blocked, the health agents take turns to yield, so two owners exist for seconds only. A single yield lasts 30 s.
      - alert: LangflowVipTwoOwners
        expr: >-
          sum(langflow_ha_vip_held) > 1
          or avg_over_time(max(langflow_ha_yielding)[2m:5s]) > 0.7
        for: 10s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "More than one node claims the virtual IP"
          description: "Users reach one of them by chance, or the nodes yield to each other in turns."
          runbook_url: docs/runbooks/LangflowVipTwoOwners.md
      - alert: LangflowApiTimeout
        expr: probe_success{job="probe_api"} == 0
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "LangFlow does not answer at {{ $labels.instance }}"
          description: "The probe through the virtual IP failed or took longer than 5 s."
          runbook_url: docs/runbooks/LangflowApiTimeout.md
      - alert: LangflowNoPrimary
        expr: sum(patroni_primary) == 0 or absent(patroni_primary)
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "PostgreSQL has no primary"
          description: "Nothing can be written; LangFlow answers 500."
          runbook_url: docs/runbooks/LangflowNoPrimary.md
      # Excludes the check `whole`, which only says that some LangFlow is drained, and a LangFlow in a graceful restart. A database failover ends
      # before this fires. LangFlow may be down for one minute in five, because every change of its settings restarts it.
      - alert: LangflowHealthCheckFailing
        expr: >-
          langflow_ha_check_consecutive_failures{check!~"whole|langflow|memory|work"} >= 3
          or langflow_ha_check_consecutive_failures{check=~"langflow|memory|work"} >= 3
          unless avg_over_time(langflow_ha_check_ok[5m]) > 0.8
          unless on (node) langflow_ha_recycling == 1
        for: 15s
        labels: {severity: warning, level: seconds}
        annotations:
          summary: "Check {{ $labels.check }} failed {{ $value }} times in a row on {{ $labels.node }}"
          description: "The health agent saw three failures in a row or more."
          runbook_url: docs/runbooks/LangflowHealthCheckFailing.md
      - alert: LangflowRestartedTooOften
        expr: langflow_ha_healing_exhausted == 1
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "LangFlow on {{ $labels.node }} was restarted three times and does not recover"
          description: "The kit leaves it to you now, until LangFlow has been ready for five minutes."
          runbook_url: docs/runbooks/LangflowRestartedTooOften.md
