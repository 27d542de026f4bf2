---
# Installed only on a paired site. The site guard writes its metrics to a file, which keeps its values when the guard stops.
groups:
  - name: langflow-site-series
    interval: 5s
    rules:
      - record: langflow:site_guard:fresh
        expr: time() - langflow_ha_site_status_timestamp_seconds < 60
      # Exists only while this site does not write. The other rule files use it to suppress what is normal at a standby site.
      - record: langflow:site_standby:newest
        expr: max(langflow_ha_site_standby and on (node) topk(1, langflow_ha_site_status_timestamp_seconds)) == 1
      - record: langflow:site_peer_reachable:max
        expr: max(langflow_ha_site_peer_reachable and on (node) langflow:site_guard:fresh)
  - name: langflow-sites
    rules:
      - alert: LangflowSiteUnreachable
        expr: langflow:site_peer_reachable:max == 0
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The other site is unreachable"
          description: "The other site is down, or the link between the sites is cut. The standby site receives no new data."
          runbook_url: docs/runbooks/LangflowSiteUnreachable.md
      - alert: LangflowSiteLag
        expr: >-
          langflow:site_peer_reachable:max == 1
          unless on () max(langflow_ha_site_database_lag_seconds and on (node) langflow:site_guard:fresh) <= 60
        for: 2m
        labels: {severity: warning, level: minutes, data: database}
        annotations:
          summary: "The standby site's database lag is over one minute, or unknown"
          description: "A failover to the standby site would lose the writes that it has not received, and wait for those that it has not replayed."
          runbook_url: docs/runbooks/LangflowSiteLag.md
      - alert: LangflowSiteLag
        expr: >-
          langflow:site_peer_reachable:max == 1
          unless on () max(langflow_ha_site_files_lag_seconds and on (node) langflow:site_guard:fresh) <= 600
        for: 5m
        labels: {severity: warning, level: minutes, data: files}
        annotations:
          summary: "The standby site's file lag is over ten minutes, or unknown"
          description: "A failover to the standby site would lose the files uploaded since its last complete copy."
          runbook_url: docs/runbooks/LangflowSiteLag.md
      - alert: LangflowSiteFilesHeld
        expr: max by (node) (langflow_ha_site_files_held) >= 10 and on (node) patroni_standby_leader == 1
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The writing site lacks many files that the standby site has"
          description: "Its storage may have lost them. {{ $labels.node }} keeps them until you confirm that they were deleted."
          runbook_url: docs/runbooks/LangflowSiteFilesHeld.md
      # The retained WAL and the safe size add up to max_slot_wal_keep_size. A lost slot has neither.
      - alert: LangflowSiteSlotFilling
        expr: >-
          max by (node) (
            pg_replication_slots_pg_wal_lsn_diff{slot_name="standby_site"}
            > on (node) pg_replication_slot_safe_wal_size_bytes{slot_name="standby_site"}
            or pg_replication_slot_wal_status{slot_name="standby_site",wal_status="lost"}
          ) and on (node) patroni_primary == 1
        for: 2m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The WAL that {{ $labels.node }} keeps for the standby site is past half of its limit"
          description: "At `postgresql_max_slot_wal_keep_size` the primary deletes this WAL. The standby site then needs a new copy of the database."
          runbook_url: docs/runbooks/LangflowSiteSlotFilling.md
      # The witness metric exists only on a site that has a witness.
      - alert: LangflowSiteFailoverNotArmed
        expr: max(langflow_ha_site_witness_reachable * on (node) langflow_ha_site_automatic and on (node) langflow:site_guard:fresh) == 0
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The witness is unreachable, or automatic site failover is not armed"
          description: "If the writing site is lost now, an operator may have to promote the standby site."
          runbook_url: docs/runbooks/LangflowSiteFailoverNotArmed.md
      - alert: LangflowSiteDependsOnWitness
        expr: >-
          max(langflow_ha_site_automatic and on (node) langflow_ha_site_mode{mode="writing"} == 1
          and on (node) langflow:site_guard:fresh) == 1
          and on () langflow:site_peer_reachable:max == 0
        for: 2m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The witness is a single point of failure"
          description: "The standby site is unreachable, so this site stops if it loses the witness too. Run `langflow-ha sites disarm`."
          runbook_url: docs/runbooks/LangflowSiteDependsOnWitness.md
      - alert: LangflowSiteStopped
        expr: max(langflow_ha_site_mode{mode=~"stopped|draining"} and on (node) langflow:site_guard:fresh) == 1
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "This site neither writes nor follows the other site"
          description: "It waits for a rejoin after a failover or a restore, or a switchover was interrupted. There is no standby site meanwhile."
          runbook_url: docs/runbooks/LangflowSiteStopped.md
      - alert: LangflowSiteMayNotWrite
        expr: >-
          max(langflow_ha_site_may_write and on (node) langflow_ha_site_mode{mode="writing"} == 1 and on (node) langflow:site_guard:fresh) == 0
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The writing site may not run a primary"
          description: "It waits for confirmation that the other site was not promoted, as after a cold start. All database writes fail."
          runbook_url: docs/runbooks/LangflowSiteMayNotWrite.md
      # Every database and LangFlow node has a guard.
      - alert: LangflowSiteGuardSilent
        expr: >-
          max by (node) (up{job=~"patroni|langflow"}) and on (node) up{job="node"} == 1
          unless on (node) langflow:site_guard:fresh
        for: 2m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The site guard on {{ $labels.node }} is silent"
          description: "PostgreSQL cannot be promoted on this node, and its LangFlow does not follow a site switchover."
          runbook_url: docs/runbooks/LangflowSiteGuardSilent.md
