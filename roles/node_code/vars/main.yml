---
__node_code_directory: /usr/local/bin
__node_code_staged: /opt/langflow-ha/lib/langflow-ha-node.pyz
__node_code_releases: /opt/langflow/releases
__node_code_callers: [/etc/systemd/system, /usr/local/bin, /usr/local/sbin, /usr/local/libexec]
__node_code_previous:
  - /opt/langflow-ha/lib/langflow-ha.pyz
  - /usr/local/lib/langflow-ha-store
  - /usr/local/lib/langflow-ha/__pycache__
  - /usr/local/lib/langflow-ha/langflow_adopt.py
  - /usr/local/lib/langflow-ha/langflow_install_release.py
  - /usr/local/lib/langflow-ha/langflow_key.py
  - /usr/local/lib/langflow-ha/langflow_key_runs.py
  - /usr/local/lib/langflow-ha/langflow_known_rows.py
  - /usr/local/lib/langflow-ha/langflow_preflight.py
  - /usr/local/lib/langflow-ha/langflow_prestart.py
  - /usr/local/lib/langflow-ha/langflow_relocate.py
  - /usr/local/lib/langflow-ha/langflow_wait_ready.py
  - /usr/local/lib/langflow-ha/patroni
  - /usr/local/lib/langflow-ha/patroni-clock-step
  - /usr/local/lib/langflow-ha/patroni-etcd-order
  - /usr/local/lib/langflow-ha/patroni-repair-files
  - /usr/local/lib/langflow-ha/patroni-stuck-standby
  - /usr/local/lib/langflow-ha/patroni_drain.py
  - /usr/local/lib/langflow-ha/patroni_waits.py
  - /usr/local/lib/langflow-ha/prove_share.py
  - /usr/local/lib/langflow-ha/valkey-repair
  - /usr/local/libexec/backend-proxy-save-state
  - /usr/local/libexec/langflow-ha-dns-update
  - /usr/local/libexec/langflow-ha-vip-guard
  - /usr/local/sbin/langflow-ha-alertmanager-repair
  - /usr/local/sbin/langflow-ha-etcd-rebuild
  - /usr/local/sbin/langflow-ha-grafana-repair
