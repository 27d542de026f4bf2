---
# What the manual of the last release shows. names.py wrote this; only a changelog step removes a name.
settings: >-
  adopt_accept adopt_drop_orphans adopt_no_log adopt_replace adopt_source_database adopt_source_directory adopt_source_dump_command
  adopt_source_dump_file adopt_source_start adopt_source_stop adopt_source_url adopt_source_work_directory adopt_yes alert_critical_mail_to
  alert_critical_slack_url alert_critical_webhook_urls alert_deadman_url alert_mail_from alert_mail_to alert_receivers alert_routes
  alert_runbook_url alert_slack_url alert_smtp_password alert_smtp_server alert_smtp_user alert_warning_mail_to alert_warning_slack_url
  alert_warning_webhook_urls alert_webhook_urls alertmanager_levels alertmanager_memory_max alertmanager_no_log alertmanager_silence_comment
  alertmanager_slack_channel alertmanager_smtp_tls_required apt_mirror apt_security_mirror backend_proxy_check_fast_interval_ms
  backend_proxy_check_interval_ms backend_proxy_check_standby_interval_ms backend_proxy_check_timeout_ms backend_proxy_database_wait_seconds
  backend_proxy_idle_timeout backend_proxy_maxconn backend_proxy_no_log backend_proxy_valkey_require_replica
  background_runs_database_sslmode background_runs_fallback_seconds background_runs_journal_bytes background_runs_limits
  background_runs_no_log background_runs_ports background_runs_repeatable_flows backup_archive_queue_max backup_check_calendar
  backup_config_calendar backup_diff_calendar backup_directory backup_files_calendar backup_flows_calendar backup_full_calendar
  backup_live_store_accepted backup_maximum_age_hours backup_memory_max backup_no_log backup_process_max backup_prove_calendar
  backup_random_delay_minutes backup_retention_database_days backup_retention_days backup_retention_months backup_retention_weeks
  backup_s3_bucket backup_s3_endpoint backup_s3_region backup_scratch_port backup_target backup_target=directory backup_target=minio
  backup_target=none backup_target=s3 backup_verify_calendar backup_work_directory base_operators base_packages base_session_cpu_weight
  base_sysctl bundle_again bundle_controller_systems bundle_key bundle_output bundle_packages bundle_systems canary_decide canary_minutes
  canary_node canary_requests canary_share central_logs certificate_schedule_calendar certificate_schedule_enabled certificate_schedule_user
  certificate_schedule_vault_password_file client_networks cluster_address cluster_further_addresses database_login database_login=langflow
  database_login=langflow_a database_login=langflow_b dns_failover_mode dns_failover_mode=external dns_failover_mode=powerdns
  dns_failover_mode=rfc2136 dns_failover_near dns_failover_no_log dns_failover_rfc2136_algorithm dns_failover_rfc2136_algorithm=hmac-sha256
  dns_failover_rfc2136_algorithm=hmac-sha384 dns_failover_rfc2136_algorithm=hmac-sha512 dns_failover_rfc2136_key_name
  dns_failover_rfc2136_port dns_failover_rfc2136_secret_key dns_failover_rfc2136_server dns_failover_ttl drill_ids drill_profile
  drill_profile=full drill_profile=short drill_repeat drill_schedule_calendar drill_schedule_drill drill_schedule_drill=haproxy-kill
  drill_schedule_drill=keepalived-kill drill_schedule_drill=langflow-kill drill_schedule_drill=none drill_schedule_enabled
  drill_schedule_limit_minutes drill_schedule_random_delay_minutes drill_schedule_repeat drill_schedule_textfile_directory
  drill_schedule_user drill_schedule_vault_password_file drill_schedule_window_minutes drill_vault_password_file drill_yes_production
  edge_certificate_file edge_certificate_password edge_private_key_file etcd_auto_compaction_mode etcd_auto_compaction_mode=periodic
  etcd_auto_compaction_mode=revision etcd_auto_compaction_retention etcd_cpu_weight etcd_data_dir etcd_election_timeout_ms
  etcd_heartbeat_interval_ms etcd_io_weight etcd_log_level etcd_log_level=debug etcd_log_level=error etcd_log_level=info etcd_log_level=warn
  etcd_memory_max etcd_packages etcd_quota_backend_bytes etcd_snapshot_count etcd_wait_seconds exporters_memory_max exporters_no_log
  external_balancer_detection_seconds external_balancer_further_addresses external_balancer_networks external_database_ca_file
  external_database_dumps external_database_host external_database_name external_database_port external_database_set_limits
  external_database_user external_database_vector_name external_nfs_export external_nfs_server external_s3_bucket external_s3_endpoint
  external_s3_region external_shared_directory extra_ca_certificates fast_failover fast_failover_fence fast_failover_journal_bytes
  fast_failover_limits fast_failover_ports firewall_enabled firewall_extra_rules firewall_undo_seconds first_writing_site flow_report_limit
  flows_ca_file flows_canary_project flows_commit flows_directory flows_lfx flows_no_log flows_owner flows_owner_password
  flows_promoted_from flows_prune flows_pull_projects flows_repository flows_schedule_calendar flows_schedule_enabled flows_schedule_user
  flows_schedule_vault_password_file flows_verb flows_verb=check flows_verb=drift flows_verb=plan flows_verb=pull flows_verb=push
  gateway_limit_mode gateway_limit_mode=count gateway_limit_mode=enforce gateway_requests_per_address gateway_requests_per_credential
  gateway_verify_tokens gateway_window_seconds gpu_metrics_command gpu_metrics_interval grafana_dashboards grafana_memory_max grafana_no_log
  grafana_package grafana_package_sha256 grafana_user haproxy_admission_control haproxy_admission_max_in_flight
  haproxy_admission_target_lag_ms haproxy_agent_inter_ms haproxy_alive_inter_ms haproxy_alive_timeout_ms haproxy_bind_ipv6
  haproxy_body_timeout_seconds haproxy_check_fall haproxy_check_fastinter_ms haproxy_check_inter_ms haproxy_check_rise
  haproxy_check_timeout_ms haproxy_connect_timeout_ms haproxy_connections_per_address haproxy_cors_origins haproxy_database_wait_seconds
  haproxy_drain_seconds haproxy_frame_ancestors haproxy_hard_stop_seconds haproxy_hsts_seconds haproxy_http2 haproxy_keep_pools
  haproxy_largest_bodies_at_once haproxy_max_body_bytes haproxy_max_waiting_requests haproxy_maxconn haproxy_min_body_bytes_per_second
  haproxy_no_log haproxy_proxy_protocol_networks haproxy_read_timeout_seconds haproxy_ready_proxy_protocol haproxy_ready_tls
  haproxy_run_queue_timeout_ms haproxy_runs_on_editors haproxy_server_timeout_seconds haproxy_slowstart_seconds haproxy_small_body_bytes
  haproxy_status_user haproxy_trusted_proxies haproxy_tunnel_timeout_seconds haproxy_unlimited_networks haproxy_uploads_per_address
  health_agent_healing health_agent_journal_bytes health_agent_limits health_agent_no_log health_agent_paces health_agent_recycle_percent
  health_agent_recycling health_agent_report_journals health_agent_report_packages health_agent_report_units health_agent_tie_breakers
  health_agent_watchdog_seconds http_proxy_url keepalived_garp_refresh_seconds keepalived_keep_connections keepalived_served_ports
  keepalived_startup_delay_seconds langflow_after_units langflow_background_backlog langflow_background_concurrency
  langflow_background_heartbeat_interval langflow_background_lease_ttl langflow_background_retention_days
  langflow_background_timeout_seconds langflow_background_watchdog_interval langflow_bundle langflow_bundle_sha256 langflow_ca_bundle
  langflow_code_interpreters langflow_component_cpu_seconds langflow_components_directory langflow_cpu_quota langflow_cpu_weight
  langflow_custom_components langflow_custom_components=admin_only langflow_custom_components=all langflow_custom_components=forbidden
  langflow_database_max_overflow langflow_database_pool_size langflow_database_pool_timeout langflow_database_sslmode
  langflow_database_sslmode=disable langflow_database_sslmode=require langflow_database_sslmode=verify-ca
  langflow_database_sslmode=verify-full langflow_denied_addresses langflow_dependency_timeout langflow_executable_memory
  langflow_exporter_database_sslmode langflow_exporter_limits langflow_exporter_no_log langflow_extra_environment langflow_extra_indexes
  langflow_extra_requirements langflow_flows_s3_endpoint langflow_graceful_timeout langflow_ha_mode langflow_ha_mode=active_active
  langflow_ha_mode=active_standby langflow_isolated_workers langflow_kb_allowed_hosts langflow_keep_releases langflow_key_script
  langflow_listeners_enabled langflow_log_level langflow_log_level=critical langflow_log_level=debug langflow_log_level=error
  langflow_log_level=info langflow_log_level=warning langflow_logins_per_minute langflow_max_upload_megabytes langflow_mcp_allowed_packages
  langflow_mcp_allowed_variables langflow_mcp_servers langflow_mcp_servers_locked langflow_mcp_sse_enabled langflow_memory_high
  langflow_memory_max langflow_models langflow_no_log langflow_no_proxy_hosts langflow_provider_credential_allowed_hosts langflow_proxy_url
  langflow_queue_ttl langflow_rate_limit_timeout langflow_ready_timeout langflow_repeat_policy langflow_repeat_policy=listed
  langflow_repeat_policy=without_side_effects langflow_restart_sec langflow_run_cpu_seconds langflow_run_memory_megabytes
  langflow_run_timeout_seconds langflow_s3_prefix langflow_share_storage_keys langflow_shared_variables langflow_ssrf_allowed_hosts
  langflow_start_timeout langflow_state langflow_state=started langflow_state=stopped langflow_superuser langflow_tasks_max
  langflow_trace_database langflow_uncompiled_packages langflow_v1_timeout_seconds langflow_version langflow_webhook_backlog
  langflow_webhook_concurrency langflow_webhook_max_megabytes langflow_worker_timeout langflow_workers log_shipper_cpu_quota
  log_shipper_journal_size log_shipper_limits log_shipper_mask_mail log_store_cache_size log_store_inner_port log_store_memory_max
  log_store_no_log log_store_retention_size log_store_retention_time maintenance_accept maintenance_accept_setting maintenance_node
  maintenance_state minio_allow_root_disk minio_console_port minio_drives minio_found_seconds minio_heal_wait_seconds minio_memory_max
  minio_metrics_public minio_no_log minio_noncurrent_days minio_root_user minio_scrub_calendar minio_scrub_enabled nfs_exported_directory
  nfs_mount_options nfs_mount_proof_timeout nfs_mount_retry_seconds nfs_server_grace_seconds nfs_server_lease_seconds nfs_server_threads
  no_proxy_hosts node_exporter_tls_enabled ntp_servers oauth2_proxy_check_nonce oauth2_proxy_no_log oauth2_proxy_refresh_seconds
  oauth2_proxy_scopes oauth2_proxy_session_hours operator_networks overload_cooldown_minutes overload_directory overload_enabled
  overload_groups overload_listen_address overload_no_log overload_token overload_url overload_user overload_vault_password_file
  packages_from_archive peer_inventory pgbouncer_enabled pgbouncer_pool_size pgbouncer_user pgbouncer_wait_seconds
  postgresql_application_configuration postgresql_archive_timeout postgresql_behind_bytes postgresql_cpu_weight postgresql_data_dir
  postgresql_dynamic_config postgresql_effective_cache_size postgresql_extra_hba postgresql_extra_parameters postgresql_initdb
  postgresql_io_weight postgresql_max_connections postgresql_max_slot_wal_keep_size postgresql_max_wal_size
  postgresql_maximum_lag_on_failover postgresql_member_slots_ttl postgresql_memory_max postgresql_no_log postgresql_packages
  postgresql_parameters postgresql_patroni_loop_wait postgresql_patroni_primary_start_timeout postgresql_patroni_retry_timeout
  postgresql_patroni_ttl postgresql_replication_name postgresql_rest_user postgresql_rewind_name postgresql_shared_buffers
  postgresql_synchronous_node_count postgresql_tags postgresql_user_id postgresql_version postgresql_wait_seconds postgresql_watchdog_device
  postgresql_watchdog_mode postgresql_watchdog_mode=automatic postgresql_watchdog_mode=off postgresql_watchdog_mode=required
  preflight_allow_preview_platform preflight_foreign_variables preflight_maximum_clock_skew_seconds preflight_minimum_cpus
  preflight_minimum_disk_mb preflight_minimum_free_disk_mb preflight_minimum_memory_mb preflight_os_releases preflight_sentinel_files
  preflight_skip prometheus_long_enabled prometheus_long_port prometheus_long_retention_size prometheus_long_retention_time
  prometheus_memory_max prometheus_no_log prometheus_remote_write_url prometheus_retention_size prometheus_retention_time
  prometheus_scrape_interval removal_accept removal_kept_units removal_yes replacement_accept replacement_node replacement_yes restore_at
  restore_backup restore_confirm restore_flow_id restore_target restore_timeline restore_type restore_type=default restore_type=immediate
  restore_type=name restore_type=time restore_type=xid restore_wait_seconds restore_what retention_calendar retention_message_days
  retention_trace_days rotate_secrets_accept sandbox_allow sandbox_listening_ports sandbox_mode sandbox_mode=disabled sandbox_mode=enforce
  sandbox_mode=log sandbox_no_log secret_backup_access_key secret_backup_passphrase secret_backup_secret_key secret_haproxy_stats_password
  secret_langflow_cache_signing_key secret_langflow_database_password secret_langflow_secret_key secret_langflow_superuser_password
  secret_langflow_token_key secret_minio_root_password secret_minio_root_user secret_monitoring_password secret_object_store_access_key
  secret_object_store_secret_key secret_patroni_rest_password secret_postgresql_replication_password secret_postgresql_rewind_password
  secret_postgresql_superuser_password secret_sso_cookie_key secret_status_page_password secret_tls_ca_key secret_valkey_password
  shared_files_owner_id shared_settings_file site_environment site_environment=production site_environment=test site_files_deleted_days
  site_files_memory_max site_files_no_log site_guard_automatic_loss_seconds site_guard_lease_seconds site_guard_metrics_file
  site_guard_silence_seconds site_guard_switchover_database_lag_seconds site_guard_switchover_files_lag_seconds site_name sso_client_id
  sso_client_secret sso_issuer_url sso_jwks_url status_page_limits status_page_no_log storage_backend storage_backend=minio
  storage_backend=nfs storage_backend=s3 switchover_accept switchover_to switchover_what take_over tenants time_sync_enabled
  tls_ca_certificate tls_no_log tls_renew_before_days tls_shown_within_seconds tls_validity_days trace_collector_cpu_quota
  trace_collector_memory_max trace_collector_memory_megabytes trace_collector_no_log trace_collector_queue_megabytes
  trace_collector_queue_requests trace_collector_retention_days trace_collector_retention_files trace_flows trace_forward_headers
  trace_forward_url trace_sample_percent traces_enabled update_packages_accept update_packages_never_restart update_packages_only
  update_packages_reboot update_packages_reboot=always update_packages_reboot=auto update_packages_reboot=never
  update_packages_reboot_timeout update_packages_scope update_packages_scope=all update_packages_scope=full update_packages_scope=security
  update_packages_yes upgrade_accept upgrade_only_node upgrade_tenant_timeout upgrade_way upgrade_way=auto upgrade_way=stop upgrade_yes
  valkey_maxmemory valkey_maxmemory_policy valkey_maxmemory_policy=allkeys-lfu valkey_maxmemory_policy=allkeys-lru
  valkey_maxmemory_policy=allkeys-random valkey_maxmemory_policy=noeviction valkey_maxmemory_policy=volatile-lfu
  valkey_maxmemory_policy=volatile-lru valkey_maxmemory_policy=volatile-random valkey_maxmemory_policy=volatile-ttl valkey_memory_max
  valkey_min_replicas_max_lag valkey_min_replicas_to_write valkey_no_log valkey_restart_delay valkey_sentinel_down_after_ms
  valkey_sentinel_failover_timeout_ms verify_ca_file verify_delay_seconds verify_no_log verify_providers_record verify_retries
  vip_base_priority vip_fqdn vip_interface vip_ipv4 vip_ipv6 vip_router_id vip_timing vip_timing=balanced vip_timing=conservative
  vip_timing=fast
other_variables: >-
  alertmanager_receivers alertmanager_silence_duration backup_passphrase bundle_langflow_versions minio_accept minio_region
  rotate_secrets_former
groups: >-
  adopt_source balancer cluster dns etcd langflow langflow_editor langflow_runner langflow_worker minio monitoring nfs_server postgresql
  removed spare standby_site valkey witness
playbooks: >-
  adopt.yml adopt_undo.yml bundle.yml canary.yml certificate_schedule.yml dns.yml drill.yml drill_schedule.yml flows.yml flows_schedule.yml
  maintenance.yml overload.yml packages.yml preflight.yml preflight_inventory.yml remove_node.yml remove_tenant.yml renew_certificates.yml
  replace_node.yml restart_marked.yml restore.yml restore_tenant.yml rotate_langflow_key.yml rotate_secrets.yml site.yml site_failover.yml
  site_rejoin.yml site_switchover.yml switchover.yml update_packages.yml upgrade.yml upgrade_prepare.yml upgrade_undo.yml verify.yml
  verify_backup.yml witness.yml
tags: >-
  backup base etcd firewall haproxy health keepalived langflow minio monitoring nfs postgresql tls valkey
commands: >-
  backup backup/list backup/list/--inventory backup/list/--json backup/list/-i bench bench/--load bench/--no-plain bench/--row browser
  browser/--flow bundle bundle/build bundle/build/--only bundle/build/--os bundle/build/--version bundle/build/-i bundle/lock
  bundle/lock/--before bundle/lock/--os bundle/lock/--pre bundle/lock/--version bundle/lock/-i bundle/migrations bundle/migrations/--json
  bundle/migrations/--os bundle/migrations/--version bundle/prepare bundle/prepare/--before bundle/prepare/--os bundle/prepare/--pre
  bundle/prepare/--test bundle/prepare/--version bundle/prepare/-i bundle/supply bundle/supply/--minio-binary canary canary/--inventory
  canary/--json canary/--minutes compare compare/--restore cost cost/-i drill drill/alerts drill/alerts/--alert drill/alerts/--all
  drill/alerts/--group drill/alerts/--plan drill/alerts/--report drill/alerts/-i drill/clean drill/clean/--check drill/during
  drill/during/--cookies drill/during/--load drill/during/--no-runs drill/during/--outage drill/during/--run-seconds drill/during/--runs
  drill/during/--safety-only drill/during/--table drill/during/--witness-port drill/during/-i drill/list drill/report drill/run
  drill/run/--all drill/run/--drill drill/run/--lab drill/run/--load drill/run/--plan drill/run/--profile drill/run/--queued-runs
  drill/run/--repeat drill/run/--report drill/run/--safety-only drill/run/--seed drill/run/--witness-port drill/run/-d drill/run/-i
  drill/soak drill/soak/--plan drill/throughput drill/throughput/-i init init/--shape lab lab/delay lab/models lab/models/--ollama lab/up
  lab/up/--name lab/up/--os lab/up/--subnet lab/up/--topology reference reference/metrics reference/write runs runs/cancel
  runs/cancel/--json runs/cancel/--tenant runs/dismiss runs/dismiss/--all runs/dismiss/--json runs/dismiss/--tenant runs/isolate
  runs/isolate/--json runs/isolate/--tenant runs/list runs/list/--json runs/list/--tenant runs/list/-i runs/pause runs/pause/--json
  runs/pause/--tenant runs/release runs/release/--json runs/release/--tenant runs/retry runs/retry/--all runs/retry/--json
  runs/retry/--tenant secrets secrets/forget secrets/init secrets/init/--create-vault-password-file secrets/init/--rotate secrets/init/-i
  secrets/rotate secrets/rotate/--all secrets/rotate/--check secrets/rotate/-i secrets/set secrets/set/--from-file secrets/set/--previous
  secrets/set/-i secrets/show secrets/show/-i sites sites/arm sites/arm/--check sites/arm/--json sites/arm/-i sites/disarm
  sites/disarm/--check sites/disarm/--json sites/disarm/-i sites/switchover sites/switchover/--check sites/switchover/--json status
  status/--inventory status/--json status/-i support-bundle support-bundle/--inventory support-bundle/--lines users users/add
  users/add/--json users/add/--password-file users/add/--tenant users/disable users/disable/--json users/disable/--tenant users/enable
  users/enable/--json users/enable/--tenant users/import users/import/--column users/import/--json users/import/--tenant users/list
  users/list/--json users/list/--tenant users/reset-password users/reset-password/--json users/reset-password/--password-file
  users/reset-password/--tenant
node_commands: >-
  langflow-admin langflow-admin/--tenant langflow-ha langflow-ha-backup langflow-ha-backup/check langflow-ha-backup/point
  langflow-ha-backup/run langflow-ha-backup/verify langflow-ha-site-files langflow-ha-site-files/confirm-deleted langflow-ha-site-files/copy
  langflow-ha-site-files/missing langflow-ha-trace langflow-ha/check langflow-ha/maintenance
make_targets: >-
  bench demo demo-down demo-sites digests docs drills setup setup-python test test-patroni test-rig
drills: >-
  bit-rot careless-flow clock-ahead clock-behind cut-off disk-full etcd-cut etcd-leader-power etcd-majority etcd-one etcd-slow
  haproxy-bad-config haproxy-freeze haproxy-kill haproxy-reload keepalived-end keepalived-kill langflow-db langflow-freeze langflow-kill
  langflow-last langflow-power langflow-restart link-cut links-poor node-power none patroni-freeze patroni-kill paused-power postgres-freeze
  postgres-kill postgres-majority power-cycle primary-cut-brief primary-cut-off primary-deaf primary-mute primary-power rack-split
  runs-cut-off runs-freeze runs-kill runs-power runs-primary-power standby-power store-drive store-kill store-power switchover valkey-all
  valkey-cut-off valkey-freeze valkey-kill valkey-power valkey-unseen vip-move vip-power vrrp-cut watchdog watching-off
units: >-
  apt-daily.timer backend-proxy backend-proxy.service etcd etcd.service haproxy haproxy.service keepalived keepalived.service langflow
  langflow-ha-agent.service langflow-ha-backup@rehearse langflow-ha-clock-step.timer langflow-ha-config-copy.timer langflow-ha-dns
  langflow-ha-egress langflow-ha-exporter.service langflow-ha-failover.service langflow-ha-fence.path langflow-ha-firewall.service
  langflow-ha-gpu langflow-ha-log-store langflow-ha-log-store.service langflow-ha-overload langflow-ha-overload.service
  langflow-ha-page.service langflow-ha-pooler langflow-ha-report.service langflow-ha-report.socket langflow-ha-restart.path
  langflow-ha-retention.timer langflow-ha-runs.service langflow-ha-ship langflow-ha-ship.service langflow-ha-shutdown.service
  langflow-ha-site langflow-ha-site-files langflow-ha-site-files.timer langflow-ha-store-heal langflow-ha-store-heal.service
  langflow-ha-store-heal.timer langflow-ha-store-retain langflow-ha-store-retain.timer langflow-ha-store-scrub langflow-ha-store-scrub.timer
  langflow-ha-stuck-standby langflow-ha-stuck-standby.timer langflow-ha-traces.service langflow.service langflow@NAME minio minio.service
  nfs-server nfs-server.service patroni patroni.service pdns prometheus prometheus-alertmanager prometheus-alertmanager.service
  prometheus-blackbox-exporter.service prometheus-node-exporter.service prometheus-postgres-exporter.service
  prometheus-redis-exporter.service prometheus.service redis-sentinel.service redis-server.service ssh.service valkey-sentinel.service
  valkey-server valkey-server.service
paths: >-
  /etc/chrony/sources.d /etc/environment /etc/etcd/etcdctl.env /etc/hosts /etc/langflow-ha /etc/langflow-ha-overload
  /etc/langflow-ha/backup.json /etc/langflow-ha/backup.passphrase /etc/langflow-ha/shared-settings.json /etc/langflow-ha/tls/ca.crt
  /etc/langflow/drained /etc/langflow/langflow.env.before-adoption /etc/langflow/tenants /etc/minio/client /etc/nftables.conf /etc/pki
  /etc/prometheus/alertmanager.yml /etc/prometheus/amtool-http.yml /etc/ssl/certs/ca-certificates.crt /etc/valkey /opt/langflow
  /opt/langflow-ha /opt/langflow/current /opt/langflow/current/venv/bin/lfx /opt/langflow/releases /run/langflow-ha/vip-weight /srv/flows
  /srv/langflow /srv/langflow-backup /srv/nfs/langflow /usr/local/lib/langflow-ha/langflow-admin /usr/local/lib/langflow-ha/startup
  /usr/local/lib/langflow-ha/valkey-ask /usr/local/libexec/langflow-ha-vip-handover /usr/local/share/ca-certificates /var/backups /var/lib
  /var/lib/etcd /var/lib/etcd/langflow-ha /var/lib/grafana /var/lib/langflow /var/lib/langflow-adopt /var/lib/langflow-adopt.dump
  /var/lib/langflow-ha-backup /var/lib/langflow-ha-failover/events.jsonl /var/lib/langflow-ha-gpu /var/lib/langflow-ha-kept
  /var/lib/langflow-ha-logs /var/lib/langflow-ha-overload /var/lib/langflow-ha-runs/events.jsonl /var/lib/langflow-ha-store/healing
  /var/lib/langflow-ha/events.jsonl /var/lib/langflow-tenants /var/lib/minio /var/lib/minio/drive1 /var/lib/minio/drive2 /var/lib/postgresql
  /var/lib/postgresql/17 /var/lib/prometheus /var/lib/prometheus/long /var/lib/prometheus/metrics2
  /var/lib/prometheus/node-exporter/langflow_ha_site.prom /var/lib/redis/langflow-ha-sentinel.conf /var/lib/valkey/langflow-ha
  /var/lib/valkey/langflow-ha-sentinel.conf /var/tmp
metrics: >-
  langflow:requests_shed:rate5m langflow:run_duration_seconds:p99_1h langflow:run_limit:max langflow:runs_shed:ratio_rate2m
  langflow_backup_archive_failing langflow_backup_archive_waiting_segments langflow_backup_kept langflow_backup_last_duration_seconds
  langflow_backup_last_size_bytes langflow_backup_last_stored_bytes langflow_backup_last_success_timestamp_seconds
  langflow_backup_maximum_age_seconds langflow_backup_oldest_timestamp_seconds langflow_backup_problems langflow_backup_target_readable
  langflow_backup_verify_timestamp_seconds langflow_bg_jobs langflow_error_rate langflow_exporter_behind langflow_exporter_flows
  langflow_exporter_look_age_seconds langflow_exporter_look_failures_total langflow_exporter_look_seconds langflow_exporter_up
  langflow_ha_broken langflow_ha_check_consecutive_failures langflow_ha_check_ok langflow_ha_crash_loop
  langflow_ha_failover_attempts_failed_total langflow_ha_failover_cut_off langflow_ha_failover_etcd_age_seconds
  langflow_ha_failover_fences_total langflow_ha_failover_journal_dropped_total langflow_ha_failover_leader_silent
  langflow_ha_failover_leases_ended_total langflow_ha_failover_loop_age_seconds langflow_ha_failover_possible langflow_ha_fit
  langflow_ha_flow_contained langflow_ha_flow_incident_timestamp_seconds langflow_ha_healing_exhausted langflow_ha_isolated
  langflow_ha_journal_dropped_total langflow_ha_langflow_memory_bound_bytes langflow_ha_langflow_memory_bytes
  langflow_ha_langflow_recycles_total langflow_ha_langflow_restarts_total langflow_ha_loop_age_seconds langflow_ha_peer_reachable
  langflow_ha_peer_sees_me langflow_ha_recycle_wanted langflow_ha_recycling langflow_ha_recycling_exhausted
  langflow_ha_runs_attempts_failed_total langflow_ha_runs_claiming langflow_ha_runs_closed_total langflow_ha_runs_fenced
  langflow_ha_runs_journal_dropped_total langflow_ha_runs_loop_age_seconds langflow_ha_runs_lost langflow_ha_runs_of_nobody
  langflow_ha_runs_oldest_queued_seconds langflow_ha_runs_orphans langflow_ha_runs_queue_age_seconds langflow_ha_ship_failures_total
  langflow_ha_ship_lag_seconds langflow_ha_ship_lines_total langflow_ha_ship_masked_lines_total langflow_ha_ship_unreadable_total
  langflow_ha_ship_up langflow_ha_site_automatic langflow_ha_site_can_switch langflow_ha_site_database_lag_seconds langflow_ha_site_epoch
  langflow_ha_site_files_held langflow_ha_site_files_lag_seconds langflow_ha_site_may_write langflow_ha_site_mode
  langflow_ha_site_peer_reachable langflow_ha_site_run_seconds langflow_ha_site_standby langflow_ha_site_status_timestamp_seconds
  langflow_ha_site_witness_reachable langflow_ha_status_warnings langflow_ha_store_healing langflow_ha_traffic_percent
  langflow_ha_transitions_total langflow_ha_vip_held langflow_ha_vip_weight langflow_ha_yielding langflow_oldest_queued_run_seconds
  langflow_run_duration_seconds langflow_run_tokens_total langflow_runs_total langflow_success_rate langflow_throughput
alerts: >-
  LangflowAlertsUndelivered LangflowApiTimeout LangflowArchiveBehind LangflowArchiveFailing LangflowBackupDamaged LangflowBackupProofFailed
  LangflowBackupTargetUnreadable LangflowBackupTooOld LangflowBackupUnknown LangflowBackupUnproven LangflowCertificateEnds
  LangflowClockDrift LangflowCpuBusy LangflowCrashLoop LangflowDatabaseConnectionsHigh LangflowDeadMansSwitch LangflowDiskBusy
  LangflowDiskFilling LangflowDiskFullSoon LangflowErrorBudgetBurn LangflowEtcdAlarm LangflowExporterBlind LangflowFailoverImpossible
  LangflowFlowContained LangflowFlowFailing LangflowFlowsDiffer LangflowFlowsUnwatched LangflowGpuLost LangflowGpuMemoryFull
  LangflowHealthCheckFailing LangflowLogsBehind LangflowMemoryFull LangflowNoPrimary LangflowNodeDown LangflowOverloaded
  LangflowP99OverBaseline LangflowPoolEmpty LangflowPoolOverloaded LangflowPrometheusRejects LangflowQueueGrowing LangflowQueueStuck
  LangflowQueueUnreplicated LangflowRecycleWaits LangflowRecycledTooOften LangflowReplicationLag LangflowRestartedTooOften LangflowRunsLost
  LangflowSiteDependsOnWitness LangflowSiteFailoverNotArmed LangflowSiteFilesHeld LangflowSiteGuardSilent LangflowSiteLag
  LangflowSiteMayNotWrite LangflowSiteSlotFilling LangflowSiteStopped LangflowSiteUnreachable LangflowStandbyNotStreaming
  LangflowStoreDegraded LangflowStoreHealingSlow LangflowStoreScrubFailed LangflowTargetDown LangflowTenantDown LangflowTenantOverloaded
  LangflowTenantWithoutStandby LangflowUnitFailed LangflowValkeyMemoryFull LangflowVipTwoOwners LangflowVipWithoutOwner
