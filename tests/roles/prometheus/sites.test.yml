---
rule_files:
  - ../../../roles/prometheus/files/rules/sites.yml
  - ../../../roles/prometheus/files/rules/cluster.yml
  - ../../../roles/prometheus/files/rules/nodes.yml
  - ../../../roles/prometheus/files/rules/state.yml
  - ../../../roles/prometheus/files/rules/langflow.yml
  - ../../../roles/prometheus/files/rules/backup.yml
  - ../../../roles/prometheus/files/rules/monitoring.yml
evaluation_interval: 30s
tests:
  - name: LangflowSiteUnreachable (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n2"}', values: "0x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n2"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteUnreachable",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteUnreachable (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n2"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n2"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteUnreachable",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteLag (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "90x60"}
      - {series: 'langflow_ha_site_files_lag_seconds{node="n1"}', values: "90x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteLag",alertstate="firing",data="database"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteLag (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_files_lag_seconds{node="n1"}', values: "700x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteLag",alertstate="firing",data="files"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteLag (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteLag",alertstate="firing",data="files"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteLag (warning) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_files_lag_seconds{node="n1"}', values: "90x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteLag",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteSlotFilling (warning) fires
    interval: 30s
    input_series:
      - {series: 'patroni_primary{node="n1"}', values: "1x60"}
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{node="n1",slot_name="standby_site"}', values: "2100x60"}
      - {series: 'pg_replication_slot_safe_wal_size_bytes{node="n1",slot_name="standby_site",slot_type="physical"}', values: "1900x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteSlotFilling",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteSlotFilling (warning) fires
    interval: 30s
    input_series:
      - {series: 'patroni_primary{node="n1"}', values: "1x60"}
      - {series: 'pg_replication_slot_wal_status{node="n1",slot_name="standby_site",wal_status="lost"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteSlotFilling",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteSlotFilling (warning) does not
    interval: 30s
    input_series:
      - {series: 'patroni_primary{node="n1"}', values: "1x60"}
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{node="n1",slot_name="standby_site"}', values: "1900x60"}
      - {series: 'pg_replication_slot_safe_wal_size_bytes{node="n1",slot_name="standby_site",slot_type="physical"}', values: "2100x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteSlotFilling",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteFailoverNotArmed (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_witness_reachable{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteFailoverNotArmed",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteFailoverNotArmed (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_witness_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteFailoverNotArmed",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteFailoverNotArmed (warning) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteFailoverNotArmed",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteDependsOnWitness (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="writing"}', values: "1x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteDependsOnWitness",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteDependsOnWitness (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="writing"}', values: "1x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteDependsOnWitness",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteDependsOnWitness (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="writing"}', values: "1x60"}
      - {series: 'langflow_ha_site_automatic{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteDependsOnWitness",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteFilesHeld (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_files_held{node="n1"}', values: "99x60"}
      - {series: 'patroni_standby_leader{node="n1"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteFilesHeld",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteFilesHeld (warning) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_files_held{node="n1"}', values: "99x60"}
      - {series: 'patroni_standby_leader{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteFilesHeld",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteStopped (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="stopped"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteStopped",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteStopped (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="stopped"}', values: "0x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="following"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteStopped",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteMayNotWrite (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="writing"}', values: "1x60"}
      - {series: 'langflow_ha_site_may_write{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteMayNotWrite",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteMayNotWrite (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_mode{node="n1",mode="writing"}', values: "0x60"}
      - {series: 'langflow_ha_site_may_write{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteMayNotWrite",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowSiteGuardSilent (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0x60"}
      - {series: 'up{node="n1",job="node"}', values: "1x60"}
      - {series: 'up{node="n1",job="patroni"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteGuardSilent",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowSiteGuardSilent (critical) does not
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'up{node="n1",job="node"}', values: "1x60"}
      - {series: 'up{node="n1",job="patroni"}', values: "1x60"}
      - {series: 'up{node="n2",job="node"}', values: "1x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowSiteGuardSilent",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: LangflowNoPrimary (critical) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_standby{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n2"}', values: "0x60"}
      - {series: 'langflow_ha_site_standby{node="n2"}', values: "1x60"}
      - {series: 'patroni_primary{node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowNoPrimary",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_standby{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="valkey"}', values: "9x60"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowHealthCheckFailing",alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A healthy standby site raises no alert
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_standby{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_files_lag_seconds{node="n1"}', values: "60x60"}
      - {series: 'up{node="n1",job="node"}', values: "1x60"}
      - {series: 'up{node="n1",job="patroni"}', values: "1x60"}
      - {series: 'up{node="n1",job="langflow"}', values: "0x60"}
      - {series: 'patroni_primary{node="n1",instance="n1"}', values: "0x60"}
      - {series: 'patroni_postgres_streaming{node="n1",instance="n1"}', values: "1x60"}
      - {series: 'langflow_ha_vip_held{node="n1"}', values: "1x60"}
      - {series: 'langflow_exporter_up{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="langflow"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="memory"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="postgresql"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="usable"}', values: "9x60"}
      - {series: 'langflow_backup_last_success_timestamp_seconds{node="n1",kind="database"}', values: "0x60"}
      - {series: 'langflow_backup_maximum_age_seconds{node="n1",kind="database"}', values: "1x60"}
      - {series: 'langflow_backup_verify_success{node="n1"}', values: "0x60"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-2000000x60"}
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "-2000000x60"}
    promql_expr_test:
      - expr: count(ALERTS{severity!="none"})
        eval_time: 10m
        exp_samples: []
  - name: The same series raise alerts at a writing site
    interval: 30s
    input_series:
      - {series: 'langflow_ha_site_status_timestamp_seconds{node="n1"}', values: "0+30x60"}
      - {series: 'langflow_ha_site_standby{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_peer_reachable{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_site_database_lag_seconds{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_site_files_lag_seconds{node="n1"}', values: "60x60"}
      - {series: 'up{node="n1",job="node"}', values: "1x60"}
      - {series: 'up{node="n1",job="patroni"}', values: "1x60"}
      - {series: 'up{node="n1",job="langflow"}', values: "0x60"}
      - {series: 'patroni_primary{node="n1",instance="n1"}', values: "0x60"}
      - {series: 'patroni_postgres_streaming{node="n1",instance="n1"}', values: "1x60"}
      - {series: 'langflow_ha_vip_held{node="n1"}', values: "1x60"}
      - {series: 'langflow_exporter_up{node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="langflow"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="memory"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="postgresql"}', values: "9x60"}
      - {series: 'langflow_ha_check_consecutive_failures{node="n1",check="usable"}', values: "9x60"}
      - {series: 'langflow_backup_last_success_timestamp_seconds{node="n1",kind="database"}', values: "0x60"}
      - {series: 'langflow_backup_maximum_age_seconds{node="n1",kind="database"}', values: "1x60"}
      - {series: 'langflow_backup_verify_success{node="n1"}', values: "0x60"}
      - {series: 'langflow_backup_verify_timestamp_seconds{node="n1"}', values: "-2000000x60"}
      - {series: 'langflow_backup_archive_failing{node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_flows_looked_timestamp_seconds{node="n1"}', values: "-2000000x60"}
    promql_expr_test:
      - expr: count(ALERTS{severity!="none"})
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 13}]
