---
argument_specs:
  main:
    short_description: Let only one of two sites write
    options: &options
      site_guard_enabled:
        description: Whether the site has a second site. If false, the guard is removed.
        type: bool
        default: true
      site_guard_node_name:
        description: This node's name.
        type: str
        required: true
      site_guard_address:
        description: This node's cluster address.
        type: str
        required: true
      site_guard_site:
        description: This site's `name`, the addresses of its `etcd` and `databases` nodes, and the names of its `langflows` nodes.
        type: dict
        required: true
      site_guard_peer:
        description: The same for the other site.
        type: dict
        required: true
      site_guard_witness:
        description: The address of the witness, if there is one.
        type: list
        elements: str
        default: []
      site_guard_first_writer:
        description: The site that writes after the first deployment.
        type: str
        required: true
      site_guard_data_directory:
        description: PostgreSQL's data directory.
        type: str
        required: true
      site_guard_database_version:
        description: PostgreSQL's major version.
        type: str
        default: "17"
      site_guard_lease_seconds:
        description: With automatic failover, the writer stops after this long without reaching the other site or the witness. Keep it equal at both sites.
        type: int
        default: 30
      site_guard_silence_seconds:
        description: The standby takes over after it and the witness have heard nothing for this long. It must exceed the lease by 25 s.
        type: int
        default: 60
      site_guard_automatic_loss_seconds:
        description: There is no automatic failover if it could lose more seconds of writes than this.
        type: int
        default: 30
      site_guard_switchover_database_lag_seconds:
        description: A switchover is refused above this database lag. An idle site shows up to 5 s, the time between two measurements.
        type: int
        default: 15
      site_guard_switchover_files_lag_seconds:
        description: Above this file lag, a switchover is refused and no automatic failover happens.
        type: int
        default: 600
      site_guard_tls_directory:
        description: Directory of ca.crt, node.crt and node.key.
        type: str
        default: /etc/langflow-ha/tls
      site_guard_metrics_file:
        description: File in node_exporter's textfile directory.
        type: str
        default: /var/lib/prometheus/node-exporter/langflow_ha_site.prom
  detach:
    short_description: Stop the standby site before a restore
    options: *options
