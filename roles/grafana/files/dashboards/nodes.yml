---
uid: langflow-nodes
title: LangFlow · nodes
choices:
  node: label_values(node_uname_info, node)
rows:
  - title: CPU and memory
    panels:
      - {title: CPU use, unit: percentunit, max: 1, queries: {"{{node}}": 'node:cpu_busy:ratio_rate5m{node=~"$node"}'}}
      - {title: Load average per CPU, queries: {"{{node}}": 'node_load1{node=~"$node"} / on (node) count by (node) (node_cpu_seconds_total{mode="idle"})'}}
      - {title: Memory used, unit: percentunit, max: 1, queries: {"{{node}}": 'node:memory_used:ratio{node=~"$node"}'}}
  - title: GPUs
    panels:
      - {title: GPU use, unit: percentunit, max: 1, empty: no GPU, queries: {"{{node}} {{gpu}}": 'langflow_ha_gpu_utilization_ratio{node=~"$node"}'}}
      - {title: GPU memory used, unit: percentunit, max: 1, empty: no GPU, queries: {"{{node}} {{gpu}}": 'node:gpu_memory_used:ratio{node=~"$node"}'}}
      - {title: GPU temperature, unit: celsius, empty: no GPU, queries: {"{{node}} {{gpu}}": 'langflow_ha_gpu_temperature_celsius{node=~"$node"}'}}
      - {title: GPU power, unit: watt, empty: no GPU, queries: {"{{node}} {{gpu}}": 'langflow_ha_gpu_power_watts{node=~"$node"}'}}
      - {title: Uncorrected GPU memory errors, empty: no GPU, queries: {"{{node}} {{gpu}}": 'langflow_ha_gpu_uncorrected_errors_total{node=~"$node"}'}}
      - {title: Lost GPUs, kind: table, empty: no GPU is lost, queries: {lost: 'langflow_ha_gpu_up{node=~"$node"} == 0'}}
  - title: LangFlow processes
    panels:
      - {title: Resident memory, unit: bytes, queries: {"{{node}}": 'process_resident_memory_bytes{job="langflow",node=~"$node"}'}}
      - {title: Process CPU use, unit: percentunit, queries: {"{{node}}": 'rate(process_cpu_seconds_total{job="langflow",node=~"$node"}[5m])'}}
      - {title: Open files, queries: {"{{node}}": 'process_open_fds{job="langflow",node=~"$node"}'}}
  - title: Disks and network
    panels:
      - {title: Disk writes, unit: Bps, empty: the node reports no disk, queries: {"{{node}}": 'sum by (node) (rate(node_disk_written_bytes_total{node=~"$node"}[5m]))'}}
      - {title: Network traffic received, unit: Bps, queries: {"{{node}}": 'sum by (node) (rate(node_network_receive_bytes_total{device!="lo",node=~"$node"}[5m]))'}}
      - {title: Network traffic sent, unit: Bps, queries: {"{{node}}": 'sum by (node) (rate(node_network_transmit_bytes_total{device!="lo",node=~"$node"}[5m]))'}}
  - title: systemd units and clock
    panels:
      - {title: Failed units, kind: table, empty: no unit has failed, queries: {failed: 'node_systemd_unit_state{job="units",state="failed",node=~"$node"} == 1'}}
      - {title: Clock offset, unit: s, queries: {"{{node}}": 'abs(node_timex_offset_seconds{node=~"$node"})'}}
