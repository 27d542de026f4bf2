---
# Installed only on a site with tenants. Prometheus derives the label `tenant` of HAProxy's series from the backend's name.
groups:
  - name: langflow-tenants
    rules:
      # A tenant's standbys are backup servers. Drained servers are in neither count.
      - record: langflow:tenant_ready:max
        expr: >-
          max by (tenant) (sum by (node, tenant) ({__name__=~"haproxy_backend_(active|backup)_servers",job="haproxy",proxy=~"langflow[.].+"}))
      - record: langflow:tenant_requests_shed:ratio_rate2m
        expr: >-
          sum by (tenant) (rate(haproxy_backend_connection_errors_total{job="haproxy",tenant!=""}[2m]))
          / sum by (tenant) (rate(haproxy_backend_sessions_total{job="haproxy",tenant!=""}[2m])) >= 0
      # A database failover ends before this fires. LangFlow needs some minutes to start after the promotion of a standby site.
      - alert: LangflowTenantDown
        expr: langflow:tenant_ready:max == 0 unless on () last_over_time(langflow:site_standby:newest[3m])
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "Tenant {{ $labels.tenant }} has no LangFlow that is ready"
          description: "The tenant's users get errors. Its LangFlow is stopped, drained or cut off from its database on all of its nodes."
          runbook_url: docs/runbooks/LangflowTenantDown.md
      - alert: LangflowTenantWithoutStandby
        expr: langflow:tenant_ready:max == 1
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Tenant {{ $labels.tenant }} has no standby"
          description: "Only one of the tenant's LangFlows is ready. The loss of that node would take the tenant down."
          runbook_url: docs/runbooks/LangflowTenantWithoutStandby.md
      # No label `scale`: one node serves a tenant, so a spare node would not help.
      - alert: LangflowTenantOverloaded
        expr: langflow:tenant_requests_shed:ratio_rate2m > 0.05 and on (tenant) langflow:tenant_ready:max > 0
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "HAProxy sheds {{ $value | humanizePercentage }} of the requests of tenant {{ $labels.tenant }}"
          description: "For five minutes, over 5 % of the tenant's requests have got HTTP 503 although its LangFlow was ready."
          runbook_url: docs/runbooks/LangflowTenantOverloaded.md
