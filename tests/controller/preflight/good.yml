---
# A good inventory as plain data; the files in bad/ are patches of it. Secrets and
# certificates are added by the test.
groups:
  cluster: [n1, n2, n3]
  balancer: [n1, n2, n3]
  langflow: [n1, n2, n3]
  etcd: [n1, n2, n3]
  postgresql: [n1, n2, n3]
  valkey: [n1, n2, n3]
  minio: [n1, n2, n3]
hosts:
  n1: {ansible_host: 198.18.10.11}
  n2: {ansible_host: 198.18.10.12}
  n3: {ansible_host: 198.18.10.13}
vars:
  retention_trace_days: 30
  site_name: blue
  site_environment: production
  vip_ipv4: 198.18.10.100/24
  vip_ipv6: fd00:198:18:10::100/64
  vip_fqdn: langflow.example.org
  vip_router_id: 51
  vip_timing: balanced
  langflow_ha_mode: active_active
  storage_backend: minio
  langflow_version: 1.13.0
  operator_networks: [198.18.0.0/16]
