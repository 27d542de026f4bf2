---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/cluster.yml
evaluation_interval: 5s
tests:
  - name: LangflowNodeDown (critical) fires
    interval: 15s
    input_series:
      - {series: 'up{job="node",node="n3"}', values: "1x4 0x40"}
      - {series: 'up{job="agent",node="n3"}', values: "1x4 0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowNodeDown",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowNodeDown (critical) does not
    interval: 15s
    input_series:
      - {series: 'up{job="node",node="n3"}', values: "1x4 0x40"}
      - {series: 'up{job="agent",node="n3"}', values: "1x44"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowNodeDown",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowVipWithoutOwner (critical) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x2 0x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n2"}', values: "0x42"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowVipWithoutOwner",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowVipWithoutOwner (critical) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x2 0x2 0x1 0x1"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n2"}', values: "0x3 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowVipWithoutOwner",severity="critical",alertstate="firing"})
        eval_time: 30s
        exp_samples: []
  - name: LangflowVipTwoOwners (critical) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x42"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n2"}', values: "0x2 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowVipTwoOwners",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowVipTwoOwners (critical) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x3 0x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n2"}', values: "0x2 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowVipTwoOwners",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowVipTwoOwners, in turns (critical) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_yielding{job="agent",node="n1"}', values: "0x0 1x5 0x7 1x5 0x7 1x5 0x7 1x5 0x7 1x5"}
      - {series: 'langflow_ha_yielding{job="agent",node="n2"}', values: "0x8 1x5 0x7 1x5 0x7 1x5 0x7 1x5 0x7 1x5"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowVipTwoOwners",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowVipTwoOwners, one that yields once (critical) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_yielding{job="agent",node="n1"}', values: "0x24 1x6 0x40"}
      - {series: 'langflow_ha_yielding{job="agent",node="n2"}', values: "0x72"}
    promql_expr_test:
      - expr: count by (severity) (last_over_time(ALERTS{alertname="LangflowVipTwoOwners",severity="critical",alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: []
  - name: LangflowApiTimeout (critical) fires
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://v/health_check"}', values: "1x3 0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowApiTimeout (critical) does not
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://v/health_check"}', values: "1x3 0x2 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowApiTimeout while one zone answers (critical) does not
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.2/health_check"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: LangflowApiTimeout if only IPv6 answers (critical) fires
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.2/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://[fd00::1]/health_check"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{severity="critical"}', value: 2}]
  - name: LangflowApiTimeout if only IPv4 answers (critical) fires
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "1x40"}
      - {series: 'probe_success{job="probe_api",instance="https://[fd00::1]/health_check"}', values: "0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowApiTimeout on an active balancer without hairpin, nor after a switchover (critical) does not
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://127.0.0.1/health_check",node="n1"}', values: "1x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x20 0x20"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: LangflowApiTimeout on an active balancer whose own listener fails (critical) fires
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://127.0.0.1/health_check",node="n1"}', values: "0x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowApiTimeout on a standby that cannot reach the site (critical) fires
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "0x40"}
      - {series: 'probe_success{job="probe_api",instance="https://127.0.0.1/health_check",node="n1"}', values: "1x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "0x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n2"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowApiTimeout on a standby whose HAProxy is stopped (critical) does not
    interval: 5s
    input_series:
      - {series: 'probe_success{job="probe_api",instance="https://192.0.2.1/health_check"}', values: "1x40"}
      - {series: 'probe_success{job="probe_api",instance="https://127.0.0.1/health_check",node="n1"}', values: "0x40"}
      - {series: 'langflow_ha_vip_held{job="agent",node="n1"}', values: "0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowApiTimeout",severity="critical",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: LangflowNoPrimary (critical) fires
    interval: 5s
    input_series:
      - {series: 'patroni_primary{job="patroni",node="n1"}', values: "1x3 0x40"}
      - {series: 'patroni_primary{job="patroni",node="n2"}', values: "0x43"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowNoPrimary",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowNoPrimary (critical) does not
    interval: 5s
    input_series:
      - {series: 'patroni_primary{job="patroni",node="n1"}', values: "1x3 0x40"}
      - {series: 'patroni_primary{job="patroni",node="n2"}', values: "0x5 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowNoPrimary",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowWritesWait (critical) fires
    interval: 5s
    input_series:
      - {series: 'pg_stat_activity_max_tx_duration{node="n1",wait_event="SyncRep"}', values: "0+5x20"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowWritesWait",severity="critical",alertstate="firing"})
        eval_time: 45s
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowWritesWait (critical) does not
    interval: 5s
    input_series:
      - {series: 'pg_stat_activity_max_tx_duration{node="n1",wait_event="SyncRep"}', values: "12x20"}
      - {series: 'pg_stat_activity_max_tx_duration{node="n1",wait_event="ClientRead"}', values: "0+5x20"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowWritesWait",severity="critical",alertstate="firing"})
        eval_time: 45s
        exp_samples: []
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2 3 4 5x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowHealthCheckFailing (warning) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  # A playbook's restart is slow, and then stuck.
  - name: LangflowHealthCheckFailing (warning) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2 3 4 5x240"}
      - {series: 'langflow_ha_planned_restart_timestamp_seconds{job="node",node="n1"}', values: "10x248"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2 3 4 5x240"}
      - {series: 'langflow_ha_planned_restart_timestamp_seconds{job="node",node="n1"}', values: "10x248"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 17m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # This node's LangFlow fails during a graceful restart on another node.
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2 3 4 5x40"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "0x48"}
      - {series: 'langflow_ha_recycling{job="agent",node="n2"}', values: "1x48"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # The database fails during a graceful restart of LangFlow.
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="postgresql"}', values: "0x3 1 2 3 4 5x40"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "1x48"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # LangFlow is drained for a graceful restart.
  - name: LangflowHealthCheckFailing (warning) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x3 1 2 3 4 5x40"}
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="memory"}', values: "0x3 1 2 3 4 5x40"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "1x48"}
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="whole"}', values: "5x48"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  # LangFlow is restarted: it answers again after 50 s.
  - name: LangflowHealthCheckFailing (warning) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x60 5+5x9 0x40"}
      - {series: 'langflow_ha_check_ok{job="agent",node="n1",check="langflow"}', values: "1x60 0x9 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 350s
        exp_samples: []
  # LangFlow does not recover.
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x60 5+5x40"}
      - {series: 'langflow_ha_check_ok{job="agent",node="n1",check="langflow"}', values: "1x60 0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 390s
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # LangFlow recovers and fails repeatedly.
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="langflow"}', values: "0x5 5+5x5 0x5 5+5x5 0x5 5+5x5 0x5 5+5x5 0x5 5+5x5 0x5 5+5x5"}
      - {series: 'langflow_ha_check_ok{job="agent",node="n1",check="langflow"}', values: "1x5 0x5 1x5 0x5 1x5 0x5 1x5 0x5 1x5 0x5 1x5 0x5"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 355s
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # The database fails over and is reachable again after 15 s.
  - name: LangflowHealthCheckFailing (warning) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="postgresql"}', values: "0x3 5 10 15 0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 30s
        exp_samples: []
  # The database stays unreachable.
  - name: LangflowHealthCheckFailing (warning) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_consecutive_failures{job="agent",node="n1",check="postgresql"}', values: "0x3 5+5x40"}
      - {series: 'langflow_ha_check_ok{job="agent",node="n1",check="postgresql"}', values: "1x3 0x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowHealthCheckFailing",severity="warning",alertstate="firing"})
        eval_time: 35s
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowRestartedTooOften (critical) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_healing_exhausted{job="agent",node="n1"}', values: "0x3 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRestartedTooOften",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowRestartedTooOften (critical) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_healing_exhausted{job="agent",node="n1"}', values: "0x43"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRestartedTooOften",severity="critical",alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: LangflowNoPrimary with an external database (critical) fires
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_ok{check="postgresql",node="n1"}', values: "1x3 0x40"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowNoPrimary",alertstate="firing"})
        eval_time: 2m
        exp_samples: [{labels: '{}', value: 1}]
  - name: LangflowNoPrimary with an external database (critical) does not
    interval: 5s
    input_series:
      - {series: 'langflow_ha_check_ok{check="postgresql",node="n1"}', values: "1x43"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="LangflowNoPrimary",alertstate="firing"})
        eval_time: 2m
        exp_samples: []
