---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/backup.yml
evaluation_interval: 5m
tests:
  - name: LangflowBackupTooOld (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_last_success_timestamp_seconds{kind="database",node="n1"}', values: "-200000x100"}
      - {series: 'langflow_backup_maximum_age_seconds{kind="database",node="n1"}', values: "108000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupTooOld",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupTooOld (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_last_success_timestamp_seconds{kind="database",node="n1"}', values: "-200000x100"}
      - {series: 'langflow_backup_last_success_timestamp_seconds{kind="database",node="n2"}', values: "-50000x100"}
      - {series: 'langflow_backup_maximum_age_seconds{kind="database",node="n1"}', values: "108000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupTooOld",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupUnknown (critical) fires
    interval: 1m
    input_series:
      - {series: 'up{job="node",node="n1"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnknown",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupUnknown (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "1x120"}
      - {series: 'node_textfile_mtime_seconds{node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_backup.prom"}', values: "0x120"}
      - {series: 'node_textfile_mtime_seconds{node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+60x120"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnknown",severity="critical",alertstate="firing"})
        eval_time: 110m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupUnknown (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "1x120"}
      - {series: 'langflow_backup_target_readable{node="n2"}', values: "1x120"}
      - {series: 'node_textfile_mtime_seconds{node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_backup.prom"}', values: "0x120"}
      - {series: 'node_textfile_mtime_seconds{node="n2",file="/var/lib/prometheus/node-exporter/langflow_ha_backup.prom"}', values: "0+60x120"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnknown",severity="critical",alertstate="firing"})
        eval_time: 110m
        exp_samples: []
  - name: LangflowBackupUnknown (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnknown",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupTargetUnreadable (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupTargetUnreadable",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupTargetUnreadable (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_target_readable{node="n2"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupTargetUnreadable",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupDamaged (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_problems{node="n1"}', values: "1x100"}
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupDamaged",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupDamaged (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_problems{node="n1"}', values: "1x100"}
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupDamaged",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupDamaged (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_problems{node="n1"}', values: "1x100"}
      - {series: 'langflow_backup_target_readable{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_problems{node="n2"}', values: "0x100"}
      - {series: 'langflow_backup_target_readable{node="n2"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupDamaged",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowArchiveFailing (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveFailing",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowArchiveFailing (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveFailing",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  # The backup tool waits for a hung target, so its metrics are stale.
  - name: LangflowArchiveFailing (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "0x100"}
      - {series: 'pg_stat_archiver_failed_count{node="n1"}', values: "0x60 1x5 2x5 3x5 4x25"}
      - {series: 'pg_stat_archiver_archived_count{node="n1"}', values: "0+1x60 60x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveFailing",severity="critical",alertstate="firing"})
        eval_time: 80m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # A segment failed at first and was archived later.
  - name: LangflowArchiveFailing (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "0x100"}
      - {series: 'pg_stat_archiver_failed_count{node="n1"}', values: "0+1x100"}
      - {series: 'pg_stat_archiver_archived_count{node="n1"}', values: "0+1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveFailing",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowArchiveBehind (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_waiting_segments{node="n1"}', values: "40x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveBehind",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowArchiveBehind (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_archive_waiting_segments{node="n1"}', values: "30x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowArchiveBehind",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupProofFailed (critical) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_success{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "2x100"}
      - {series: 'langflow_backup_verify_success{node="n2"}', values: "1x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n2"}', values: "1x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupProofFailed",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowBackupProofFailed (critical) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_success{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "1x100"}
      - {series: 'langflow_backup_verify_success{node="n2"}', values: "1x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n2"}', values: "2x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupProofFailed",severity="critical",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: LangflowBackupUnproven (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-1500000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # No restore test has ever run, so the age counts from the oldest backup.
  - name: LangflowBackupUnproven (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n2"}', values: "0x100"}
      - {series: 'langflow_backup_oldest_timestamp_seconds{node="n1",kind="database"}', values: "-1500000x100"}
      - {series: 'langflow_backup_oldest_timestamp_seconds{node="n1",kind="files"}', values: "0x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowBackupUnproven (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "0x100"}
      - {series: 'langflow_backup_oldest_timestamp_seconds{node="n1",kind="database"}', values: "-1300000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  # The last restore test counts, however old the oldest backup is.
  - name: LangflowBackupUnproven (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-1300000x100"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n2"}', values: "0x100"}
      - {series: 'langflow_backup_oldest_timestamp_seconds{node="n1",kind="database"}', values: "-1500000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  # The only node that ran a restore test is down.
  - name: LangflowBackupUnproven (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-1300000x30"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n2"}', values: "0x100"}
      - {series: 'langflow_backup_oldest_timestamp_seconds{node="n2",kind="database"}', values: "-1500000x100"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  # A node's current value overrides its earlier values.
  - name: LangflowBackupUnproven (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-1300000x30 -1500000x70"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowBackupUnproven",severity="warning",alertstate="firing"})
        eval_time: 90m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
