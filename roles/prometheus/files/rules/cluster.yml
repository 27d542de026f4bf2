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
          summary: "Node {{ $labels.node }} is down or unreachable"
          description: "Neither its node exporter nor its health agent responds. The other nodes take over its work, but the cluster may not survive a second failure."
          runbook_url: docs/runbooks/LangflowNodeDown.md
      - alert: LangflowVipWithoutOwner
        expr: sum(langflow_ha_vip_held) == 0 or absent(langflow_ha_vip_held)
        for: 10s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "No balancer owns the virtual IP"
          description: "Users cannot reach the site, even if LangFlow is healthy. Either no balancer is healthy, or no group of connected nodes has a majority."
          runbook_url: docs/runbooks/LangflowVipWithoutOwner.md
      # If only VRRP is blocked, the health agents take turns to yield, so two owners exist for seconds only. A single yield lasts 30 s.
      - alert: LangflowVipTwoOwners
        expr: >-
          sum(langflow_ha_vip_held) > 1
          or avg_over_time(max(langflow_ha_yielding)[2m:5s]) > 0.7
        for: 10s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "More than one balancer claims the virtual IP (split brain)"
          description: "VRRP advertisements do not pass between the balancers. Users reach one owner at random, or the virtual IP keeps moving between balancers, which breaks open connections."
          runbook_url: docs/runbooks/LangflowVipTwoOwners.md
      - alert: LangflowApiTimeout
        # One IPv4 address that answers is enough: an external load balancer may have one in each zone.
        # Many of them cannot connect a target to itself. So the active balancer goes by its own listener, the target with
        # the label `node`, until the load balancer has surely turned away.
        expr: >-
          probe_success{job="probe_api",node=""} == 0
          unless (probe_success{job="probe_api",instance!~".*:.*:.*"}
          and on () probe_success{job="probe_api",node="",instance!~".*:.*:.*"} == 1)
          unless on () (probe_success{job="probe_api",node!=""} == 1 and on (node) max_over_time(langflow_ha_vip_held[5m]) == 1)
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "LangFlow does not respond at {{ $labels.instance }}"
          description: "The health probe through the virtual IP fails or takes over 5 s, so users probably get errors or timeouts too. The cause can be the virtual IP, HAProxy, LangFlow or the database."
          runbook_url: docs/runbooks/LangflowApiTimeout.md
      - alert: LangflowNoPrimary
        # An external PostgreSQL has no Patroni to scrape. It has a primary if a backend proxy finds one.
        expr: >-
          (sum(patroni_primary) == 0 or absent(patroni_primary)) unless on () langflow:site_standby:newest
          unless on () (langflow_ha_check_ok{check="postgresql"} == 1 unless on () up{job="patroni"})
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "PostgreSQL has no primary"
          description: "All database writes fail, and users get HTTP 500 from LangFlow. The usual causes are a lost etcd quorum or no remaining synchronous standby."
          runbook_url: docs/runbooks/LangflowNoPrimary.md
      # Patroni replaces a lost synchronous standby within about 12 s.
      - alert: LangflowWritesWait
        expr: max by (node) (pg_stat_activity_max_tx_duration{wait_event="SyncRep"}) > 15
        for: 15s
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "Writes wait for a standby of PostgreSQL on {{ $labels.node }}"
          description: "No standby confirms the primary's commits, so users' requests hang. Nothing that was acknowledged is lost."
          runbook_url: docs/runbooks/LangflowWritesWait.md
      # Excludes the check `whole`, which only says that some LangFlow is drained, and a LangFlow in a graceful restart. A database failover ends
      # before this fires. LangFlow may be down for one minute in five, and for 15 minutes while a playbook restarts it.
      # A standby site has neither LangFlow nor a primary, and LangFlow needs some minutes to start after a promotion.
      - alert: LangflowHealthCheckFailing
        expr: >-
          (langflow_ha_check_consecutive_failures{check!~"whole|langflow|memory|work"} >= 3
          or langflow_ha_check_consecutive_failures{check=~"langflow|memory|work"} >= 3
          unless avg_over_time(langflow_ha_check_ok[5m]) > 0.8
          unless on (node) langflow_ha_recycling == 1
          unless on (node) time() - (langflow_ha_planned_restart_timestamp_seconds > 0) < 900)
          unless (langflow_ha_check_consecutive_failures{check=~"langflow|memory|work|postgresql|usable"} and on () last_over_time(langflow:site_standby:newest[3m]))
        for: 15s
        labels: {severity: warning, level: seconds}
        annotations:
          summary: "Health check {{ $labels.check }} failed {{ $value }} times in a row on {{ $labels.node }}"
          description: "The check has been failing for longer than a failover takes. The health agent may already have drained the node, released the virtual IP or restarted LangFlow."
          runbook_url: docs/runbooks/LangflowHealthCheckFailing.md
      - alert: LangflowRestartedTooOften
        expr: langflow_ha_healing_exhausted == 1
        labels: {severity: critical, level: seconds}
        annotations:
          summary: "LangFlow on {{ $labels.node }} hangs again after three automatic restarts"
          description: "The health agent has stopped restarting LangFlow, so fix the cause and restart it manually. The alert resolves after LangFlow has been ready for five minutes."
          runbook_url: docs/runbooks/LangflowRestartedTooOften.md
