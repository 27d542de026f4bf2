---
# Firewall: allowed connections.
__firewall_map:
  # Both ports, because ansible_port may belong to a router that forwards to port 22.
  - {name: ssh, ports: [22, "{{ ansible_port | default(22) }}"], sources: "{{ __operators }}", at: cluster}
  - {name: web, ports: [80, 443], sources: "{{ client_networks | default(['0.0.0.0/0', '::/0']) | as_list }}", at: balancer}
  - {name: web from the cluster itself, ports: [80, 443], from: cluster, at: balancer}
  # If the VIP is in a different network from the cluster addresses, nodes connect to it from their addresses in that network.
  - {name: web from beside the virtual IP, ports: [80, 443], sources: "{{ __vips if vip_interface | default('') else [] }}", at: balancer}
  - name: virtual IP
    protocol: vrrp
    sources: "{{ __members.balancer | map(attribute='address') }}"
    at: "{{ '' if __external_balancer else 'balancer' }}"
  - {name: external load balancer, ports: [80, 443, 8407], sources: "{{ __external_balancers }}", at: balancer}
  - {name: counters of the rate limits, ports: [8406], from: balancer, at: "{{ 'balancer' if __rate_limits else '' }}"}
  - {name: langflow from the balancers, ports: [7868], from: balancer, at: langflow}
  - {name: langflow from its peers, ports: [7868], from: langflow, at: langflow}
  - {name: tenants from the balancers, ports: ["{{ __tenant_ports }}"], from: balancer, at: "{{ __if_tenants }}"}
  - name: metrics of tenants
    ports: ["{{ __tenant_metrics_ports }}"]
    from: cluster
    at: "{{ __if_tenants }}"
  - {name: health agents, ports: [7950, 7951], from: cluster, at: cluster}
  - {name: status pages, ports: [7954], from: cluster, at: cluster}
  - {name: etcd clients, ports: [2379], from: postgresql, at: etcd}
  - {name: etcd peers, ports: [2379, 2380], from: etcd, at: etcd}
  - {name: postgresql members, ports: [5432, 8008], from: postgresql, at: postgresql}
  - {name: postgresql clients, ports: [5432, 8008], from: langflow, at: postgresql}
  - {name: pgbouncer clients, ports: [6432], from: langflow, at: "{{ 'postgresql' if __pgbouncer_open else '' }}"}
  - {name: valkey members, ports: [6380, 26380], from: valkey, at: valkey}
  - {name: valkey clients, ports: [6380], from: langflow, at: valkey}
  - {name: langflow without TLS, ports: [7860, "{{ __tenant_clear_ports }}"], from: balancer, at: "{{ 'langflow' if __clear_text_open else '' }}"}
  - {name: valkey members without TLS, ports: [6379, 26379], from: valkey, at: "{{ 'valkey' if __clear_text_open else '' }}"}
  - {name: valkey clients without TLS, ports: [6379], from: langflow, at: "{{ 'valkey' if __clear_text_open else '' }}"}
  - {name: minio members, ports: [9000], from: minio, at: minio}
  - {name: minio clients, ports: [9000], from: langflow, at: minio}
  - {name: metrics of minio, ports: [9000], from: monitoring, at: minio}
  - {name: minio from database nodes, ports: [9000], from: postgresql, at: "{{ 'minio' if __backup_target != 'none' else '' }}"}
  - {name: shared files, ports: [2049], from: langflow, at: nfs_server}
  - {name: shared files for the backups, ports: [2049], from: postgresql, at: nfs_server}
  - {name: metrics, ports: [8404, 8405, 9100, 9190], from: cluster, at: cluster}
  - {name: metrics for Prometheus, ports: [2381, 7952, 7953, 7955, 7956, 7957, 8008, 9121, 9187], from: monitoring, at: cluster}
  - {name: Prometheus and Alertmanager for operators, ports: [9090, 9093], sources: "{{ __operators }}", at: monitoring}
  - {name: Prometheus and Alertmanager for each other, ports: [9090, 9093, 9094], from: monitoring, at: monitoring}
  - {name: Grafana for operators, ports: [3000], sources: "{{ __operators }}", at: "{{ 'monitoring' if grafana_package | default('') else '' }}"}
  - {name: logs from the nodes, ports: [9428], from: cluster, at: "{{ 'monitoring' if __central_logs else '' }}"}
  - {name: logs for operators, ports: [9428], sources: "{{ __operators }}", at: "{{ 'monitoring' if __central_logs else '' }}"}
  - {name: traces from the LangFlow nodes, ports: [4318], from: langflow, at: "{{ 'monitoring' if __traces else '' }}"}
  - {name: Prometheus and Alertmanager for the status pages, ports: [9090, 9093], from: balancer, at: monitoring}
  # A pair of sites. Without peer_inventory these rules have no source or no group.
  - {name: postgresql from the other site, ports: [5432, 8008], sources: "{{ __peer.members.postgresql | map(attribute='address') }}", at: postgresql}
  - {name: etcd from the other site, ports: [2379], sources: "{{ __peer.members.postgresql | map(attribute='address') }}", at: etcd}
  - {name: etcd from the site guards, ports: [2379], from: langflow, at: "{{ 'etcd' if __paired else '' }}"}
  - {name: minio from the other site, ports: [9000], sources: "{{ __peer.members.postgresql | map(attribute='address') }}", at: minio}
  - {name: minio for the file copy between sites, ports: [9000], from: postgresql, at: "{{ 'minio' if __paired else '' }}"}
  - name: shared files for the other site
    ports: [7958]
    sources: "{{ __peer.members.postgresql | map(attribute='address') }}"
    at: "{{ 'postgresql' if __storage == 'nfs' else '' }}"
  - {name: requests forwarded by the other site, ports: [8443], sources: "{{ __peer.members.balancer | map(attribute='address') }}", at: balancer}
  - {name: health checks of DNS, ports: [443], sources: "{{ __dns_of_both_sites | map(attribute='address') }}", at: balancer}
  - {name: DNS over TCP, ports: [53], sources: "{{ __anywhere }}", at: "{{ 'dns' if __powerdns else '' }}"}
  - {name: DNS over UDP, protocol: udp, ports: [53], sources: "{{ __anywhere }}", at: "{{ 'dns' if __powerdns else '' }}"}
__tenant_clear_ports: "{{ __tenants_here | map(attribute='port') | list }}"
# Until site.yml has moved every node to TLS.
__clear_text_open: "{{ 'langflow_ha_tls_only' not in ansible_local | default({}) }}"
__tenant_ports: "{{ __tenants_here | map(attribute='tls_port') | list }}"
__tenant_metrics_ports: "{{ __tenants_here | map(attribute='metrics_port') | list + __tenants_here | map(attribute='runs_port') | list }}"
__if_tenants: "{{ 'langflow' if __tenants_here else '' }}"
__anywhere: [0.0.0.0/0, "::/0"]
firewall_rules: "{{ __firewall_map | node_rules(group_names, __members) }}"
