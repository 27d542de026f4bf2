---
# Hosts and their resources, over minutes. `langflow-ha status` warns about disks at the same 80 %.
groups:
  - name: langflow-nodes
    rules:
      - alert: LangflowTargetDown
        expr: >-
          up == 0 unless on (node) (up{job="node"} == 0 and on (node) up{job="agent"} == 0)
          unless (up{job=~"langflow|tenant"} and on () langflow:site_standby:newest)
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Prometheus cannot scrape job {{ $labels.job }}{{ with $labels.tenant }} of {{ . }}{{ end }} on {{ $labels.node }}"
          description: "The node is up, but this service or its exporter is down or unreachable. Alerts that depend on its metrics cannot fire."
          runbook_url: docs/runbooks/LangflowTargetDown.md
      - alert: LangflowUnitFailed
        expr: node_systemd_unit_state{job="units",state="failed",name!="langflow-ha-store-scrub.service"} == 1
        for: 2m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Unit {{ $labels.name }} has failed on {{ $labels.node }}"
          description: "systemd will not restart the unit. A failed service stays down, and a failed timer job waits for its next scheduled run."
          runbook_url: docs/runbooks/LangflowUnitFailed.md
      # The agent counts crashes that affect only this node, over any period. systemd also counts crashes on all nodes at once. The threshold is four
      # because a hung LangFlow is restarted at most three times, and LangflowRestartedTooOften covers that case.
      - alert: LangflowCrashLoop
        expr: >-
          max by (node) (langflow_ha_crash_loop) == 1
          or max by (node) (increase(node_systemd_service_restart_total{job="units",name="langflow.service"}[15m])) >= 4
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "LangFlow on {{ $labels.node }} is in a crash loop"
          description: "systemd keeps restarting LangFlow. The node gets requests only if no stable LangFlow is available, and requests in flight fail at each crash."
          runbook_url: docs/runbooks/LangflowCrashLoop.md
      - alert: LangflowCpuBusy
        expr: node:cpu_busy:ratio_rate5m > 0.8
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "CPU use on {{ $labels.node }} is {{ $value | humanizePercentage }}"
          description: "CPU use has been over 80 % for ten minutes, so requests may be slow."
          runbook_url: docs/runbooks/LangflowCpuBusy.md
      # Uses the average: if one node is idle, an additional node would be idle too.
      # Runs that are shed while no LangFlow is ready are an outage, which another node does not fix.
      - alert: LangflowOverloaded
        expr: >-
          avg(node:cpu_busy:ratio_rate5m and on (node) up{job="langflow"}) > 0.9
          or avg(avg_over_time(langflow_ha_gpu_utilization_ratio[5m]) and on (node) up{job="langflow"}) > 0.9
          or (langflow:runs_shed:ratio_rate2m > 0.05 and on () haproxy_backend_active_servers{job="haproxy",proxy="langflow"} > 0)
        for: 5m
        labels: {severity: warning, level: minutes, scale: out}
        annotations:
          summary: "The LangFlow nodes are overloaded: CPU use, GPU use or shed runs at {{ $value | humanizePercentage }}"
          description: "For five minutes, average CPU or GPU use has been over 90 %, or HAProxy has shed over 5 % of flow runs. Requests wait or get HTTP 503."
          runbook_url: docs/runbooks/LangflowOverloaded.md
      - alert: LangflowMemoryFull
        expr: node:memory_used:ratio > 0.8
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its memory"
          description: "Reclaimable cache is not counted as used. If memory runs out, the kernel's OOM killer ends a process on this node."
          runbook_url: docs/runbooks/LangflowMemoryFull.md
      - alert: LangflowGpuMemoryFull
        expr: node:gpu_memory_used:ratio > 0.8
        for: 5m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "GPU {{ $labels.gpu }} on {{ $labels.node }} uses {{ $value | humanizePercentage }} of its memory"
          description: "The next model may not fit on this {{ $labels.model }}, and a long request may fail with an out-of-memory error."
          runbook_url: docs/runbooks/LangflowGpuMemoryFull.md
      # The file goes stale when the daemon that writes it is dead or hangs.
      - alert: LangflowGpuLost
        expr: >-
          langflow_ha_gpu_up == 0
          or on (node) langflow_ha_gpu_readable == 0
          or on (node) time() - node_textfile_mtime_seconds{file=~".*/langflow_ha_gpu.prom"} > 120
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "A GPU on {{ $labels.node }} does not respond"
          description: "{{ if $labels.model }}GPU {{ $labels.gpu }} ({{ $labels.model }}) reports no values.{{ else }}The state of all GPUs is unknown, because `nvidia-smi` fails or the GPU metrics daemon has stopped.{{ end }} Flows that need a lost GPU fail."
          runbook_url: docs/runbooks/LangflowGpuLost.md
      - alert: LangflowRecycledTooOften
        expr: langflow_ha_recycling_exhausted == 1
        for: 1m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "LangFlow on {{ $labels.node }} keeps exceeding its memory threshold"
          description: "The health agent has reached its limit of graceful restarts and has stopped trying. LangFlow still serves requests, but the kernel kills it at `langflow_memory_max`, and requests in flight then fail."
          runbook_url: docs/runbooks/LangflowRecycledTooOften.md
      # A node with full memory sometimes misses a scrape, which would reset `for`.
      - alert: LangflowRecycleWaits
        expr: >-
          last_over_time(langflow_ha_recycle_wanted[1m]) == 1
          unless on (node) (langflow_ha_recycling == 1 or langflow_ha_recycling_exhausted == 1)
        for: 30m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "LangFlow on {{ $labels.node }} uses too much memory, and its graceful restart is blocked"
          description: "The health agent does not restart LangFlow while the rest of the cluster cannot spare this node. LangFlow still serves requests, but the kernel kills it at `langflow_memory_max`."
          runbook_url: docs/runbooks/LangflowRecycleWaits.md
      - alert: LangflowDiskFilling
        expr: node:filesystem_used:ratio > 0.8
        for: 5m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.node }} is {{ $value | humanizePercentage }} full"
          description: "Services fail when their disk is full, and PostgreSQL stops. If the database is growing, the standbys' disks fill up too."
          runbook_url: docs/runbooks/LangflowDiskFilling.md
      - alert: LangflowDiskFullSoon
        expr: node:filesystem_full:days < 14
        for: 30m
        labels: {severity: warning, level: hours}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.node }} will be full in {{ $value | printf `%.1f` }} days"
          description: "The forecast uses the growth of the last two days. Services fail when their disk is full, and PostgreSQL stops."
          runbook_url: docs/runbooks/LangflowDiskFullSoon.md
      # A slow scrape looks like an offset, but not for ten minutes.
      - alert: LangflowClockDrift
        expr: abs(node:clock_offset:seconds) > 2
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The clocks of {{ $labels.node }} and a monitoring node differ by {{ $value | humanizeDuration }}"
          description: "LangFlow's leases compare the clocks of different nodes, so healthy background runs can be ended by mistake."
          runbook_url: docs/runbooks/LangflowClockDrift.md
      - alert: LangflowDiskBusy
        expr: node:disk_busy:ratio_rate5m > 0.8
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "Disk {{ $labels.device }} on {{ $labels.node }} is busy {{ $value | humanizePercentage }} of the time"
          description: "etcd and PostgreSQL wait for every write to reach the disk. If they use this disk, commits and users' requests slow down."
          runbook_url: docs/runbooks/LangflowDiskBusy.md
      # The probe runs every five minutes, which is also the staleness limit. Without last_over_time, a late or failed probe would reset `for`.
      - alert: LangflowCertificateEnds
        expr: >-
          last_over_time(probe_ssl_earliest_cert_expiry[15m]) - time() < 30 * 86400
          and last_over_time(probe_ssl_earliest_cert_expiry[15m]) - time() >= 14 * 86400
        for: 10m
        labels: {severity: info, level: minutes}
        annotations:
          summary: "The certificate at {{ $labels.instance }} expires in less than 30 days"
          description: "After it expires, users or other nodes cannot connect to this endpoint."
          runbook_url: docs/runbooks/LangflowCertificateEnds.md
      - alert: LangflowCertificateEnds
        expr: >-
          last_over_time(probe_ssl_earliest_cert_expiry[15m]) - time() < 14 * 86400
          and last_over_time(probe_ssl_earliest_cert_expiry[15m]) - time() >= 7 * 86400
        for: 10m
        labels: {severity: warning, level: minutes}
        annotations:
          summary: "The certificate at {{ $labels.instance }} expires in less than 14 days"
          description: "After it expires, users or other nodes cannot connect to this endpoint."
          runbook_url: docs/runbooks/LangflowCertificateEnds.md
      - alert: LangflowCertificateEnds
        expr: last_over_time(probe_ssl_earliest_cert_expiry[15m]) - time() < 7 * 86400
        for: 10m
        labels: {severity: critical, level: minutes}
        annotations:
          summary: "The certificate at {{ $labels.instance }} expires in less than 7 days"
          description: "After it expires, users or other nodes cannot connect to this endpoint."
          runbook_url: docs/runbooks/LangflowCertificateEnds.md
