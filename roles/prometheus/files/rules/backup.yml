---
# Alerts on the metrics of langflow-ha-backup. Every database node reports on the whole backup target, so the newest value counts. This keeps stale
# values of a node that was down from firing an alert.
groups:
  - name: langflow-backup
    rules:
      - alert: LangflowBackupTooOld
        expr: >-
          time() - max by (kind) (langflow_backup_last_success_timestamp_seconds)
          > max by (kind) (langflow_backup_maximum_age_seconds)
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The newest backup of the {{ $labels.kind }} is too old"
          description: "{{ $value | humanizeDuration }} old."
          runbook_url: docs/runbooks/LangflowBackupTooOld.md
      - alert: LangflowBackupUnknown
        # The metrics file keeps its values when nothing updates it. The backup check writes it every ten minutes.
        expr: >-
          absent(langflow_backup_target_readable)
          or time() - max(node_textfile_mtime_seconds{file=~".*/langflow_ha_backup.prom"}) > 3600
        for: 30m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "Nobody tells of the backups"
          description: "No database node has written the metrics in the last hour."
          runbook_url: docs/runbooks/LangflowBackupUnknown.md
      - alert: LangflowBackupTargetUnreadable
        expr: max(langflow_backup_target_readable) == 0
        for: 15m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The backup target cannot be read"
          description: "It is away, or the passphrase does not open it. Nothing is being saved, and nothing could be restored."
          runbook_url: docs/runbooks/LangflowBackupTargetUnreadable.md
      - alert: LangflowBackupDamaged
        # A node that cannot read the target also reports a problem, but that does not mean that the backups are damaged.
        expr: max(langflow_backup_problems and on (node) langflow_backup_target_readable == 1) > 0
        for: 15m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The backups have a gap or are damaged"
          description: "A recovery to a time in the gap is not possible."
          runbook_url: docs/runbooks/LangflowBackupDamaged.md
      - alert: LangflowArchiveFailing
        # The backup tool reports nothing while it waits for a hung target. PostgreSQL's counters still advance.
        expr: >-
          max(langflow_backup_archive_failing) == 1
          or max(
            increase(pg_stat_archiver_failed_count[10m]) unless on (node) increase(pg_stat_archiver_archived_count[10m]) > 0
          ) > 0
        for: 5m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "WAL is not being archived"
          description: "A recovery to a point in time loses all since then, and the primary's disk fills up to `backup_archive_queue_max`."
          runbook_url: docs/runbooks/LangflowArchiveFailing.md
      - alert: LangflowArchiveBehind
        expr: max(langflow_backup_archive_waiting_segments) > 32
        for: 15m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "{{ $value }} WAL segments wait for the archive"
          description: "The target is slow or away."
          runbook_url: docs/runbooks/LangflowArchiveBehind.md
      - alert: LangflowBackupProofFailed
        # The playbook runs the restore test on a standby and the timer on the primary, so use the latest test of any node.
        expr: >-
          langflow_backup_verify_success == 0
          and on (node) langflow_backup_verify_timestamp_seconds == scalar(max(langflow_backup_verify_timestamp_seconds))
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The last proof of a backup failed on {{ $labels.node }}"
          description: "It could not be restored, or differed from what it must hold."
          runbook_url: docs/runbooks/LangflowBackupProofFailed.md
      - alert: LangflowBackupUnproven
        # 0 means never tested. The age then counts from the oldest backup, so that a new site has time for its first restore test. An unreachable
        # node's last value still counts, because it may be the only node that ran a test.
        expr: >-
          time() - (
            max((langflow_backup_verify_timestamp_seconds or last_over_time(langflow_backup_verify_timestamp_seconds[14d])) != 0)
            or min(langflow_backup_oldest_timestamp_seconds != 0)
          ) > 16 * 86400
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "No backup was proven by restoring it for two weeks"
          description: "A backup that was never restored is a hope."
          runbook_url: docs/runbooks/LangflowBackupUnproven.md
