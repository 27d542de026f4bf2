---
rule_files:
  - ../../../roles/prometheus/files/rules/recording.yml
  - ../../../roles/prometheus/files/rules/nodes.yml
evaluation_interval: 1m
tests:
  - name: LangflowTargetDown (warning) fires
    interval: 15s
    input_series:
      - {series: 'up{job="valkey",node="n1"}', values: "0x60"}
      - {series: 'up{job="node",node="n1"}', values: "1x60"}
      - {series: 'up{job="agent",node="n1"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowTargetDown",severity="warning",alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowTargetDown (warning) does not
    interval: 15s
    input_series:
      - {series: 'up{job="valkey",node="n1"}', values: "0x60"}
      - {series: 'up{job="node",node="n1"}', values: "0x60"}
      - {series: 'up{job="agent",node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowTargetDown",severity="warning",alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: LangflowUnitFailed (warning) fires
    interval: 15s
    input_series:
      - {series: 'node_systemd_unit_state{job="units",node="n1",name="haproxy.service",state="failed"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowUnitFailed",severity="warning",alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowUnitFailed (warning) does not
    interval: 15s
    input_series:
      - {series: 'node_systemd_unit_state{job="units",node="n1",name="haproxy.service",state="failed"}', values: "0x60"}
      - {series: 'node_systemd_unit_state{job="units",node="n1",name="langflow-ha-store-scrub.service",state="failed"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowUnitFailed",severity="warning",alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  # LangFlow crashes every 2.5 minutes.
  - name: LangflowCrashLoop (critical) fires
    interval: 15s
    input_series:
      - {series: 'node_systemd_service_restart_total{job="units",node="n1",name="langflow.service"}', values: "0x20 1x10 2x10 3x10 4x20"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCrashLoop",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # LangFlow crashes every 4.5 minutes.
  - name: LangflowCrashLoop (critical) fires
    interval: 15s
    input_series:
      - {series: 'node_systemd_service_restart_total{job="units",node="n1",name="langflow.service"}', values: "0x18 1x18 2x18 3x5"}
      - {series: 'langflow_ha_crash_loop{job="agent",node="n1"}', values: "0x55 1x5"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCrashLoop",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # A hung LangFlow is restarted three times. Restarts of other units do not count.
  - name: LangflowCrashLoop (critical) does not
    interval: 15s
    input_series:
      - {series: 'node_systemd_service_restart_total{job="units",node="n1",name="langflow.service"}', values: "0x20 1x4 2x4 3x40"}
      - {series: 'langflow_ha_crash_loop{job="agent",node="n1"}', values: "0x70"}
      - {series: 'node_systemd_service_restart_total{job="units",node="n1",name="langflow-ha-page.service"}', values: "0+1x70"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCrashLoop",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowCpuBusy (warning) fires
    interval: 15s
    input_series:
      - {series: 'node_cpu_seconds_total{job="node",node="n1",cpu="0",mode="idle"}', values: "0+1.5x200"}
      - {series: 'node_cpu_seconds_total{job="node",node="n1",cpu="0",mode="user"}', values: "0+13.5x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCpuBusy",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowCpuBusy (warning) does not
    interval: 15s
    input_series:
      - {series: 'node_cpu_seconds_total{job="node",node="n1",cpu="0",mode="idle"}', values: "0+4x200"}
      - {series: 'node_cpu_seconds_total{job="node",node="n1",cpu="0",mode="user"}', values: "0+11x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCpuBusy",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: LangflowOverloaded (warning) fires
    interval: 1m
    input_series:
      - {series: 'node_cpu_seconds_total{job="node",node="n1",mode="idle",cpu="0"}', values: "0+3x40"}
      - {series: 'node_cpu_seconds_total{job="node",node="n2",mode="idle",cpu="0"}', values: "0+1x40"}
      - {series: 'node_cpu_seconds_total{job="node",node="n3",mode="idle",cpu="0"}', values: "0+60x40"}
      - {series: 'up{job="langflow",node="n1"}', values: "1x40"}
      - {series: 'up{job="langflow",node="n2"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowOverloaded",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # GPU use is too high.
  - name: LangflowOverloaded (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_ha_gpu_utilization_ratio{node="n1",gpu="0"}', values: "0.95x40"}
      - {series: 'langflow_ha_gpu_utilization_ratio{node="n1",gpu="1"}', values: "0.93x40"}
      - {series: 'up{job="langflow",node="n1"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowOverloaded",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # One of two GPUs is idle, and one is not LangFlow's.
  - name: LangflowOverloaded (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_ha_gpu_utilization_ratio{node="n1",gpu="0"}', values: "1x40"}
      - {series: 'langflow_ha_gpu_utilization_ratio{node="n1",gpu="1"}', values: "0.5x40"}
      - {series: 'langflow_ha_gpu_utilization_ratio{node="n3",gpu="0"}', values: "1x40"}
      - {series: 'up{job="langflow",node="n1"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowOverloaded",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  # One LangFlow node is idle.
  - name: LangflowOverloaded (warning) does not
    interval: 1m
    input_series:
      - {series: 'node_cpu_seconds_total{job="node",node="n1",mode="idle",cpu="0"}', values: "0+1x40"}
      - {series: 'node_cpu_seconds_total{job="node",node="n2",mode="idle",cpu="0"}', values: "0+30x40"}
      - {series: 'up{job="langflow",node="n1"}', values: "1x40"}
      - {series: 'up{job="langflow",node="n2"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowOverloaded",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  # A database node without LangFlow is busy.
  - name: LangflowOverloaded (warning) does not
    interval: 1m
    input_series:
      - {series: 'node_cpu_seconds_total{job="node",node="n1",mode="idle",cpu="0"}', values: "0+30x40"}
      - {series: 'node_cpu_seconds_total{job="node",node="n3",mode="idle",cpu="0"}', values: "0+1x40"}
      - {series: 'up{job="langflow",node="n1"}', values: "1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowOverloaded",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: LangflowMemoryFull (warning) fires
    interval: 15s
    input_series:
      - {series: 'node_memory_MemTotal_bytes{job="node",node="n1"}', values: "100x60"}
      - {series: 'node_memory_MemAvailable_bytes{job="node",node="n1"}', values: "15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowMemoryFull",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowMemoryFull (warning) does not
    interval: 15s
    input_series:
      - {series: 'node_memory_MemTotal_bytes{job="node",node="n1"}', values: "100x60"}
      - {series: 'node_memory_MemAvailable_bytes{job="node",node="n1"}', values: "20x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowMemoryFull",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowGpuMemoryFull (warning) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_memory_used_bytes{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "85x60"}
      - {series: 'langflow_ha_gpu_memory_total_bytes{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "100x60"}
      - {series: 'langflow_ha_gpu_memory_used_bytes{job="node",node="n1",gpu="1",uuid="GPU-1",model="T4"}', values: "5x60"}
      - {series: 'langflow_ha_gpu_memory_total_bytes{job="node",node="n1",gpu="1",uuid="GPU-1",model="T4"}', values: "100x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuMemoryFull",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowGpuMemoryFull (warning) does not
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_memory_used_bytes{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "80x60"}
      - {series: 'langflow_ha_gpu_memory_total_bytes{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "100x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuMemoryFull",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  # One of two GPUs is lost.
  - name: LangflowGpuLost (critical) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_readable{job="node",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "1x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="1",uuid="GPU-1",model="T4"}', values: "1x8 0x52"}
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # nvidia-smi fails, so the alert fires once for each known GPU.
  - name: LangflowGpuLost (critical) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_readable{job="node",node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "0x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="1",uuid="GPU-1",model="T4"}', values: "0x60"}
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 2}]
  # No GPU was ever detected.
  - name: LangflowGpuLost (critical) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_readable{job="node",node="n1"}', values: "0x60"}
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # The daemon is dead, so the file keeps its last values.
  - name: LangflowGpuLost (critical) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_readable{job="node",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "1x60"}
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+15x20 300x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowGpuLost (critical) does not
    interval: 15s
    input_series:
      - {series: 'langflow_ha_gpu_readable{job="node",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="0",uuid="GPU-0",model="T4"}', values: "1x60"}
      - {series: 'langflow_ha_gpu_up{job="node",node="n1",gpu="1",uuid="GPU-1",model="T4"}', values: "1x60"}
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_gpu.prom"}', values: "0+15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  # A node without a GPU, whose other textfiles are old.
  - name: LangflowGpuLost (critical) does not
    interval: 15s
    input_series:
      - {series: 'node_textfile_mtime_seconds{job="node",node="n1",file="/var/lib/prometheus/node-exporter/langflow_ha_backup.prom"}', values: "0x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowGpuLost",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowRecycledTooOften (critical) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_recycling_exhausted{job="agent",node="n1"}', values: "0x3 1x40"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycledTooOften",severity="critical",alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowRecycledTooOften (critical) does not
    interval: 15s
    input_series:
      - {series: 'langflow_ha_recycling_exhausted{job="agent",node="n1"}', values: "0x44"}
      - {series: 'langflow_ha_recycle_wanted{job="agent",node="n1"}', values: "1x44"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycledTooOften",severity="critical",alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: LangflowRecycleWaits (warning) fires
    interval: 1m
    input_series:
      - {series: 'langflow_ha_recycle_wanted{job="agent",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_recycling_exhausted{job="agent",node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_recycling{job="agent",node="n2"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycleWaits",severity="warning",alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # The agent misses a scrape every ten minutes.
  - name: LangflowRecycleWaits (warning) fires
    interval: 15s
    input_series:
      - {series: 'langflow_ha_recycle_wanted{job="agent",node="n1"}', values: "1x39 stale 1x38 stale 1x38 stale 1x38 stale 1x38"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "0x39 stale 0x38 stale 0x38 stale 0x38 stale 0x38"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycleWaits",severity="warning",alertstate="firing"})
        eval_time: 45m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  # The restart was blocked at first and then ran.
  - name: LangflowRecycleWaits (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_ha_recycle_wanted{job="agent",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "0x20 1x8 0x32"}
      - {series: 'langflow_ha_recycling_exhausted{job="agent",node="n1"}', values: "0x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycleWaits",severity="warning",alertstate="firing"})
        eval_time: 40m
        exp_samples: []
  # LangflowRecycledTooOften already covers this case.
  - name: LangflowRecycleWaits (warning) does not
    interval: 1m
    input_series:
      - {series: 'langflow_ha_recycle_wanted{job="agent",node="n1"}', values: "1x60"}
      - {series: 'langflow_ha_recycling{job="agent",node="n1"}', values: "0x60"}
      - {series: 'langflow_ha_recycling_exhausted{job="agent",node="n1"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowRecycleWaits",severity="warning",alertstate="firing"})
        eval_time: 40m
        exp_samples: []
  - name: LangflowDiskFilling (critical) fires
    interval: 15s
    input_series:
      - {series: 'node_filesystem_size_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "100x60"}
      - {series: 'node_filesystem_free_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "20x60"}
      - {series: 'node_filesystem_avail_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "15x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskFilling",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowDiskFilling (critical) does not
    interval: 15s
    input_series:
      - {series: 'node_filesystem_size_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "100x60"}
      - {series: 'node_filesystem_free_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "30x60"}
      - {series: 'node_filesystem_avail_bytes{job="node",node="n1",mountpoint="/",fstype="ext4",device="/dev/vda"}', values: "25x60"}
      - {series: 'node_filesystem_size_bytes{job="node",node="n1",mountpoint="/run",fstype="tmpfs",device="tmpfs"}', values: "100x60"}
      - {series: 'node_filesystem_free_bytes{job="node",node="n1",mountpoint="/run",fstype="tmpfs",device="tmpfs"}', values: "1x60"}
      - {series: 'node_filesystem_avail_bytes{job="node",node="n1",mountpoint="/run",fstype="tmpfs",device="tmpfs"}', values: "1x60"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskFilling",severity="critical",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: LangflowDiskBusy (warning) fires
    interval: 15s
    input_series:
      - {series: 'node_disk_io_time_seconds_total{job="node",node="n1",device="vda"}', values: "0+13.5x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskBusy",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowDiskBusy (warning) does not
    interval: 15s
    input_series:
      - {series: 'node_disk_io_time_seconds_total{job="node",node="n1",device="vda"}', values: "0+9x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowDiskBusy",severity="warning",alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: LangflowCertificateEnds (info) fires
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "1728000x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="info",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{labels: '{severity="info"}', value: 1}]
  - name: LangflowCertificateEnds (info) does not
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "2678400x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="info",alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  - name: LangflowCertificateEnds (warning) fires
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "864000x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="warning",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: LangflowCertificateEnds (warning) does not
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "1296000x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="warning",alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  - name: LangflowCertificateEnds (critical) fires
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "259200x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="critical",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  # A probe fails now and then.
  - name: LangflowCertificateEnds (critical) fires
    interval: 5m
    input_series:
      - series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}'
        values: "259200x8 stale 259200x8 stale 259200x8 stale 259200x8"
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="critical",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: LangflowCertificateEnds (critical) does not
    interval: 1m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="probe_certificates",node="n1",instance="198.18.10.11:9100"}', values: "691200x200"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowCertificateEnds",severity="critical",alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  - name: LangflowClockDrift (warning) fires
    interval: 15s
    input_series:
      - {series: 'node_time_seconds{job="node",node="n1"}', values: "5+15x80"}
      - {series: 'node_time_seconds{job="node",node="n2"}', values: "-5+15x80"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowClockDrift",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 2}]
  - name: LangflowClockDrift (warning) does not
    interval: 15s
    input_series:
      - {series: 'node_time_seconds{job="node",node="n1"}', values: "0.3+15x80"}
      - {series: 'node_time_seconds{job="node",node="n2"}', values: "0+15x40 622+15x40"}
      - {series: 'node_timex_sync_status{job="node",node="n1"}', values: "0x80"}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="LangflowClockDrift",severity="warning",alertstate="firing"})
        eval_time: 15m
        exp_samples: []
