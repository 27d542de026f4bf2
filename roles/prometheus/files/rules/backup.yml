---
# Alerts on the metrics of langflow-ha-backup. Every database node reports on the whole backup target, so the newest value counts. This keeps stale
# values of a node that was down from firing an alert. Only the writing site of a pair makes backups.
groups:
  - name: langflow-backup
    rules:
      - alert: LangflowBackupTooOld
        expr: >-
          time() - max by (kind) (langflow_backup_last_success_timestamp_seconds)
          > max by (kind) (langflow_backup_maximum_age_seconds)
          unless on () langflow:site_standby:newest
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The newest {{ $labels.kind }} backup is too old"
          description: "The backup is {{ $value | humanizeDuration }} old, which exceeds `backup_maximum_age_hours`. Users are not affected, but recent data may not be restorable."
          runbook_url: docs/runbooks/LangflowBackupTooOld.md
      - alert: LangflowBackupUnknown
        # The metrics file keeps its values when nothing updates it. The backup check writes it every ten minutes.
        expr: >-
          (absent(langflow_backup_target_readable)
          or time() - max(node_textfile_mtime_seconds{file=~".*/langflow_ha_backup.prom"}) > 3600)
          unless on () langflow:site_standby:newest
        for: 30m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The state of the backups is unknown"
          description: "No database node has written backup metrics in the last hour. A failing backup may go unnoticed."
          runbook_url: docs/runbooks/LangflowBackupUnknown.md
      - alert: LangflowBackupTargetUnreadable
        expr: max(langflow_backup_target_readable) == 0 unless on () langflow:site_standby:newest
        for: 15m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "No database node can read the backup target"
          description: "The target is unreachable, or the passphrase is wrong. Backups and restores are both impossible."
          runbook_url: docs/runbooks/LangflowBackupTargetUnreadable.md
      - alert: LangflowBackupDamaged
        # A node that cannot read the target also reports a problem, but that does not mean that the backups are damaged.
        expr: max(langflow_backup_problems and on (node) langflow_backup_target_readable == 1) > 0 unless on () langflow:site_standby:newest
        for: 15m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "A backup is damaged, or the WAL archive has a gap"
          description: "A damaged backup cannot be restored, and point-in-time recovery (PITR) to a time in a gap is impossible. The running site is not affected."
          runbook_url: docs/runbooks/LangflowBackupDamaged.md
      - alert: LangflowArchiveFailing
        # The backup tool reports nothing while it waits for a hung target. PostgreSQL's counters still advance.
        expr: >-
          (max(langflow_backup_archive_failing) == 1
          or max(
            increase(pg_stat_archiver_failed_count[10m]) unless on (node) increase(pg_stat_archiver_archived_count[10m]) > 0
          ) > 0)
          unless on () langflow:site_standby:newest
        for: 5m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "PostgreSQL cannot archive WAL to the backup target"
          description: "Point-in-time recovery (PITR) cannot restore anything written since the failure began. WAL accumulates on the primary's disk up to `backup_archive_queue_max`, or without limit if the backup mount hangs."
          runbook_url: docs/runbooks/LangflowArchiveFailing.md
      - alert: LangflowArchiveBehind
        expr: max(langflow_backup_archive_waiting_segments) > 32 unless on () langflow:site_standby:newest
        for: 15m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "{{ $value }} WAL segments are waiting to be archived"
          description: "The backup target is slow or unreachable. The changes in these segments are not backed up yet."
          runbook_url: docs/runbooks/LangflowArchiveBehind.md
      - alert: LangflowBackupProofFailed
        # The playbook runs the restore test on a standby and the timer on the primary, so use the latest test of any node.
        expr: >-
          langflow_backup_verify_success == 0
          and on (node) langflow_backup_verify_timestamp_seconds == scalar(max(langflow_backup_verify_timestamp_seconds))
          unless on () langflow:site_standby:newest
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The last restore test failed on {{ $labels.node }}"
          description: "The backup could not be restored, or the restored data differed from what was saved. A real restore may fail too."
          runbook_url: docs/runbooks/LangflowBackupProofFailed.md
      - alert: LangflowBackupUnproven
        # 0 means never tested. The age then counts from the oldest backup, so that a new site has time for its first restore test. An unreachable
        # node's last value still counts, because it may be the only node that ran a test.
        # A site with an external PostgreSQL has no restore test.
        expr: >-
          time() - (
            max((langflow_backup_verify_timestamp_seconds or last_over_time(langflow_backup_verify_timestamp_seconds[14d])) != 0)
            or min(langflow_backup_oldest_timestamp_seconds != 0)
          ) > 16 * 86400
          unless on () (up{job="backend_proxy"} unless on () up{job="patroni"})
          unless on () langflow:site_standby:newest
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "No restore test has run for 16 days"
          description: "The weekly restore test is overdue, so it is unknown whether the current backups can be restored."
          runbook_url: docs/runbooks/LangflowBackupUnproven.md
