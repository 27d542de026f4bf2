---
argument_specs:
  main:
    short_description: Validates the inventory and the nodes before anything is changed
    options:
      preflight_skip:
        description: >-
          Checks to skip, by the name that a finding shows in brackets. Use it for recovery, for example when a lost member must not block the repair
          (`sizes`).
        type: list
        elements: str
        default: []
      preflight_daemons:
        description: >-
          Daemons that the kit will configure on this node, each with `name`, `units` and the `files` that show someone else's settings.
        type: list
        elements: dict
        default: []
      preflight_take_over:
        description: Names from `preflight_daemons` that the kit may take over.
        type: list
        elements: str
        default: []
      preflight_tenants:
        description: The tenants on this node, each with `name`, `memory_max` and its ports.
        type: list
        elements: dict
        default: []
      preflight_balanced_tenants:
        description: All tenants of the site, each with `name` and `requests`.
        type: list
        elements: dict
        default: []
      preflight_components:
        description: Components on this node (cluster, balancer, langflow, etcd, postgresql, valkey, minio, nfs_server, monitoring).
        type: list
        elements: str
        default: []
      preflight_address:
        description: Cluster address of this node.
        type: str
        default: ""
      preflight_vip_interface:
        description: Interface for the VIPs. Empty means the interface that has `preflight_address`.
        type: str
        default: ""
      preflight_vips:
        description: VIPs with prefix length, IPv4 or IPv6.
        type: list
        elements: str
        default: []
      preflight_firewall_rules:
        description: The rules that this node's firewall will have. Empty if the kit manages no firewall there.
        type: list
        elements: dict
        default: []
      preflight_asked_directly:
        description: Names and addresses that playbooks contact from this node and that must bypass any proxy.
        type: list
        elements: str
        default: []
      preflight_share_server:
        description: NFS server that must be reachable from this node. Empty for none.
        type: str
        default: ""
      preflight_share_directory:
        description: Directory that has to be mounted on this node already. Empty for none.
        type: str
        default: ""
      preflight_own_disks:
        description: MinIO data directories, which must not be on the file system of `/` or `/var/lib`.
        type: list
        elements: str
        default: []
      preflight_edge_certificates:
        description: The operator's own certificate for the virtual IP in PEM form, then its chain. Empty for none.
        type: list
        elements: str
        default: []
      preflight_authorities:
        description: CA certificates (PEM) that the node will trust in addition to Debian's.
        type: list
        elements: str
        default: []
      preflight_backup_directory:
        description: Shared backup directory, which must be mounted on this node. Empty for none.
        type: str
        default: ""
      preflight_langflow_version:
        description: LangFlow release that this node has, or installs from the kit's own bundle. Empty for none.
        type: str
        default: ""
      preflight_langflow_requirements:
        description: The site's own packages, which its lock must match.
        type: list
        elements: str
        default: []
      preflight_langflow_lock_directory:
        description: Directory on the controller with the site's locks.
        type: str
        default: ""
      preflight_artefact_manifests:
        description: >-
          Files on the controller in `sha256sum` format that name the artefacts to be installed.
          Every file named has to be there and have its digest.
        type: list
        elements: str
        default: []
      preflight_site_name:
        description: Name of the site, which must match the name that the database was bootstrapped with.
        type: str
        default: langflow
      preflight_members:
        description: Desired members by component, each with name and address. `cluster` lists all nodes.
        type: dict
        default: {cluster: [], etcd: [], postgresql: [], valkey: [], minio: []}
      preflight_removed:
        description: Hosts that are to be removed or have been removed, each with name and address.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Inventory host name.}
          address: {type: str, required: true, description: Cluster address of the host.}
      preflight_leaving:
        description: Names of the hosts that this run removes. They may still be members.
        type: list
        elements: str
        default: []
      preflight_authority_file:
        description: CA certificate of the site on a node that is deployed.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      preflight_agent_file:
        description: Configuration of the health agent, which names all nodes.
        type: path
        default: /etc/langflow-ha/agent.json
      preflight_etcd_environment_file:
        description: Settings of etcdctl on a member of etcd.
        type: path
        default: /etc/etcd/etcdctl.env
      preflight_etcd_data_dir:
        description: Data directory of etcd.
        type: path
        default: /var/lib/etcd/langflow-ha
      preflight_patroni_url:
        description: URL at which this node's Patroni lists the cluster members. Empty for none.
        type: str
        default: ""
      preflight_database_dir:
        description: Data directory of PostgreSQL.
        type: path
        default: /var/lib/postgresql/17/langflow
      preflight_external_database:
        description: The external PostgreSQL, as the wiring describes it. Empty for the kit's own.
        type: dict
        default: {}
      preflight_dumps:
        description: Whether the LangFlow nodes dump the external PostgreSQL.
        type: bool
        default: false
      preflight_database_version:
        description: Major version of PostgreSQL that the node is to run. Empty on other nodes.
        type: str
        default: ""
      preflight_sentinel_files:
        description: Sentinel's state files. Missing files are ignored.
        type: list
        elements: path
        default: [/var/lib/valkey/langflow-ha-sentinel.conf, /var/lib/redis/langflow-ha-sentinel.conf]
      preflight_minio_environment_file:
        description: Environment of MinIO, with the list of its drives.
        type: path
        default: /etc/minio/minio.env
      preflight_minio_drives:
        description: Desired MinIO drive directories on this node.
        type: list
        elements: path
        default: []
      preflight_os_releases:
        description: >-
          Codenames of the releases to accept for each component, instead of those that the kit supports. `default` applies to the components that
          are not listed.
        type: dict
        default: {}
      preflight_allow_preview_platform:
        description: Accept nodes with Debian testing or Ubuntu 26.04, for a trial. The first is not released, and the kit was never run on the second.
        type: bool
        default: false
      preflight_minimum_memory_mb:
        description: Memory that each component needs, in MiB. A node needs the sum for its components.
        type: dict
        default:
          cluster: 384
          balancer: 256
          langflow: 2560
          etcd: 128
          postgresql: 512
          valkey: 128
          minio: 512
          nfs_server: 256
          monitoring: 512
      preflight_minimum_disk_mb:
        description: >-
          File system size that each component needs, in MiB: /opt/langflow for LangFlow, /var/lib for the others. A node needs the sum. MinIO's share
          counts only if `preflight_own_disks` is empty.
        type: dict
        default:
          cluster: 4096
          langflow: 7168
          etcd: 2048
          postgresql: 8192
          valkey: 1024
          minio: 8192
          nfs_server: 8192
          monitoring: 8192
      preflight_minimum_free_disk_mb:
        description: Space that has to be free at any time on each of these file systems, in MiB.
        type: int
        default: 1024
      preflight_minimum_cpus:
        description: CPUs that each component needs. Components share CPUs, so a node needs the largest value, not the sum.
        type: dict
        default:
          cluster: 1
          langflow: 2
          postgresql: 2
      preflight_maximum_clock_skew_seconds:
        description: Maximum difference between a node's clock and the clocks of the controller and the other nodes.
        type: float
        default: 2.0
  address:
    short_description: Finds the cluster address of a node that the inventory gives by name, and records it beside the inventory
    options:
      preflight_host_name:
        description: Name by which the controller reaches the node.
        type: str
        required: true
      preflight_virtual_addresses:
        description: The VIPs, without prefix length. They are never chosen.
        type: list
        elements: str
        required: true
      preflight_inventory_directory:
        description: Directory for cluster-addresses.txt.
        type: path
        required: true
  inventory:
    short_description: Validates only the inventory, without connecting to a node
    options:
      preflight_foreign_variables:
        description: Your own variables that preflight mistakes for misspelt variables of the kit.
        type: list
        elements: str
        default: []
      preflight_skip:
        description: Checks to skip, by the name that a finding shows in brackets.
        type: list
        elements: str
        default: []
  site:
    short_description: Variables that an operator sets for a site
    description:
      - No role reads these directly. The wiring in playbooks/group_vars/all passes them to the roles.
    options:
      site_name:
        description: Name of the site. It is in the CA's name and is the scope of the database cluster, so it cannot change later.
        type: str
        default: langflow
      site_environment:
        description: >-
          Purpose of the site. In production, preflight rejects settings that only suit a lab, and drills ask for the site's name before they inject a
          fault.
        type: str
        choices: [production, test]
        default: production
      peer_inventory:
        description: Inventory directory of the other site, relative to this one, such as ../south. Empty for a single site. See docs/sites.md.
        type: str
        default: ""
      first_writing_site:
        description: >-
          With `peer_inventory`, the name of the site that writes after the first deployment; the same in both inventories. Later runs ignore it,
          so they never undo a promotion.
        type: str
        default: ""
      vip_ipv4:
        description: Virtual IPv4 address, such as 198.18.10.100/24. Free, and in the balancers' subnet. Only `vip_interface` requires the prefix length.
        type: str
        required: true
      vip_ipv6:
        description: Virtual IPv6 address, with or without prefix length. Empty for none.
        type: str
        default: ""
      vip_fqdn:
        description: Name that users type. Empty means the virtual IPv4 address.
        type: str
        default: ""
      vip_router_id:
        description: VRRP router id, 1 to 255. No other VRRP pair in the balancers' subnet may use it.
        type: int
        required: true
      external_balancer_networks:
        description: >-
          Addresses or networks from which an external load balancer connects. If set, no Keepalived runs, `vip_ipv4` is
          that balancer's address, and `vip_router_id` is not needed.
        type: list
        elements: str
        default: []
      external_balancer_further_addresses:
        description: >-
          IPv4 addresses of the external load balancer besides `vip_ipv4`, such as one for each zone. The site counts as
          reachable while one of them answers. Needs `vip_fqdn`.
        type: list
        elements: str
        default: []
      external_balancer_detection_seconds:
        description: Longest time that the external load balancer needs to mark a target up or down, 1 to 300.
        type: int
        default: 15
      vip_timing:
        description: >-
          How fast a lost balancer is noticed: an advert every 1 s (conservative), 0.3 s (balanced)
          or 0.1 s (fast). Faster is more sensitive to a busy hypervisor.
        type: str
        choices: [conservative, balanced, fast]
        default: balanced
      langflow_ha_mode:
        description: Whether all LangFlow nodes serve traffic, or one serves and the others are warm standbys.
        type: str
        choices: [active_active, active_standby]
        default: active_active
      fast_failover:
        description: >-
          Whether to revoke the lease of a PostgreSQL primary as soon as its host is dead, instead of waiting for Patroni's ttl (20 s). Needs three
          etcd members and three nodes. See docs/fast-failover.md.
        type: bool
        default: true
      langflow_version:
        description: LangFlow release to run. `langflow-ha bundle prepare` locks and builds any release; see docs/upgrade.md.
        type: str
        default: 1.13.0
      langflow_extra_requirements:
        description: >-
          Python packages to install with LangFlow: names, extras such as `langflow[bundles]`, or paths of wheels (relative to the
          inventory). Run `langflow-ha bundle lock` after a change. See docs/packages.md.
        type: list
        elements: str
        default: []
      langflow_extra_indexes:
        description: >-
          Private package indexes for `langflow_extra_requirements`, each with `url` and optionally `username` and `password` (from the
          vault). Only `langflow-ha bundle` reads it.
        type: list
        elements: dict
        default: []
      langflow_superuser:
        description: Name of LangFlow's first user. Its password is `secret_langflow_superuser_password`.
        type: str
        default: admin
      flows_owner:
        description: LangFlow user whose flows are kept in Git. Empty means `langflow_superuser`. See docs/flows.md.
        type: str
        default: ""
      flows_owner_password:
        description: Password of `flows_owner`. Store it in the vault.
        type: str
        default: ""
      storage_backend:
        description: >-
          Where LangFlow's files are stored: minio (on the nodes of that group), s3 (an external object store) or nfs (a directory that all LangFlow
          nodes share). See docs/storage.md.
        type: str
        choices: [minio, s3, nfs]
        default: minio
      external_database_host:
        description: Name of the primary of an external PostgreSQL, which replaces the groups postgresql and etcd.
        type: str
        default: ""
      external_database_port:
        description: Port of the external PostgreSQL.
        type: int
        default: 5432
      external_database_ca_file:
        description: File on the controller with the CA of the external PostgreSQL's certificate.
        type: str
        default: ""
      external_database_user:
        description: Login for the external PostgreSQL. Its password is `secret_langflow_database_password`.
        type: str
        default: langflow
      external_database_name:
        description: LangFlow's database on the external PostgreSQL.
        type: str
        default: langflow
      external_database_vector_name:
        description: Database for knowledge bases on the external PostgreSQL.
        type: str
        default: langflow_kb
      external_database_dumps:
        description: Whether backups include dumps of the external PostgreSQL. Without them, the kit cannot restore it.
        type: bool
        default: true
      external_database_set_limits:
        description: Whether site.yml sets the timeouts and keepalives of the external PostgreSQL's login.
        type: bool
        default: true
      external_s3_endpoint:
        description: URL of the object store, with `storage_backend` s3.
        type: str
        default: ""
      external_s3_region:
        description: Region of the object store, with `storage_backend` s3.
        type: str
        default: us-east-1
      external_s3_bucket:
        description: Bucket for LangFlow's files, with `storage_backend` s3.
        type: str
        default: ""
      backup_target:
        description: >-
          Where backups go: a directory that all database nodes have mounted, a bucket (s3), the cluster's own store
          (minio), or nowhere.
        type: str
        choices: [none, directory, s3, minio]
        default: none
      backup_directory:
        description: Directory for backups, with `backup_target` directory. On storage of its own, mounted on every database node.
        type: str
        default: ""
      backup_s3_endpoint:
        description: URL of the object store for backups (https), with `backup_target` s3.
        type: str
        default: ""
      backup_s3_region:
        description: Region of the object store for backups.
        type: str
        default: us-east-1
      backup_s3_bucket:
        description: Bucket for backups, with `backup_target` s3. It has to exist.
        type: str
        default: ""
      backup_live_store_accepted:
        description: >-
          Allow backups in the object store that also has LangFlow's files. Such backups survive the loss of the database, but not the loss of that
          object store.
        type: bool
        default: false
      external_nfs_server:
        description: Address or name of your NFS server, with `storage_backend` nfs. Empty means the host in the group nfs_server.
        type: str
        default: ""
      external_nfs_export:
        description: Path that your filer exports, with `external_nfs_server`.
        type: str
        default: ""
      external_shared_directory:
        description: Directory that you have mounted on every LangFlow and database node, with `storage_backend` nfs. The kit mounts nothing then.
        type: str
        default: ""
      nfs_exported_directory:
        description: Directory that the host in the group nfs_server exports, preferably on a dedicated disk.
        type: str
        default: /srv/nfs/langflow
      shared_files_owner_id:
        description: UID and GID of the shared directory's owner, with `storage_backend` nfs. LangFlow's user gets this ID on every node.
        type: int
        default: 860
      alert_mail_to:
        description: Addresses that get every alert by mail. All `alert_*` variables need the group monitoring.
        type: list
        elements: str
        default: []
      alert_mail_from:
        description: Sender of the mails, with `alert_mail_to`.
        type: str
        default: ""
      alert_smtp_server:
        description: HOST:PORT of the mail server, with `alert_mail_to`.
        type: str
        default: ""
      alert_smtp_user:
        description: User name for the mail server. Empty means no authentication.
        type: str
        default: ""
      alert_smtp_password:
        description: Password of `alert_smtp_user`. Store it in the vault.
        type: str
        default: ""
      alert_webhook_urls:
        description: URLs that get every alert as JSON.
        type: list
        elements: str
        default: []
      alert_slack_url:
        description: Incoming webhook of Slack or a compatible service (Mattermost, Rocket.Chat). Store it in the vault.
        type: str
        default: ""
      alert_critical_mail_to:
        description: Addresses that get only critical alerts by mail.
        type: list
        elements: str
        default: []
      alert_critical_webhook_urls:
        description: URLs that get only critical alerts as JSON.
        type: list
        elements: str
        default: []
      alert_critical_slack_url:
        description: Incoming webhook of Slack that gets only critical alerts. Store it in the vault.
        type: str
        default: ""
      alert_warning_mail_to:
        description: Addresses that get all alerts except the critical ones by mail.
        type: list
        elements: str
        default: []
      alert_warning_webhook_urls:
        description: URLs that get all alerts except the critical ones as JSON.
        type: list
        elements: str
        default: []
      alert_warning_slack_url:
        description: Incoming webhook of Slack that gets all alerts except the critical ones. Store it in the vault.
        type: str
        default: ""
      alert_routes:
        description: The site's own routes, in Alertmanager's format. They come before the kit's routes to people. See docs/monitoring.md.
        type: list
        elements: dict
        default: []
      alert_receivers:
        description: The site's own receivers, in Alertmanager's format. Store their keys and URLs in the vault.
        type: list
        elements: dict
        default: []
      alert_deadman_url:
        description: URL of an external dead man's switch. It gets a request every minute, and alerts you when the requests stop.
        type: str
        default: ""
      overload_enabled:
        description: Add a prepared spare node when an overload alert fires.
        type: bool
        default: false
      overload_url:
        description: URL of the receiver as the monitoring nodes reach it, https://HOST:PORT/overload. The receiver's certificate names HOST.
        type: str
        default: ""
      overload_token:
        description: Token that authenticates Alertmanager, at least 24 characters. Store it in the vault.
        type: str
        default: ""
      overload_user:
        description: Account on the controller that runs the playbook; it has the SSH keys and may write the inventory.
        type: str
        default: root
      overload_vault_password_file:
        description: Vault password file on the controller, readable by `overload_user`. Empty means the file set in ansible.cfg.
        type: str
        default: ""
      overload_cooldown_minutes:
        description: Minimum number of minutes between two runs.
        type: int
        default: 60
      overload_groups:
        description: Groups that a spare joins.
        type: list
        elements: str
        default: [cluster, langflow]
      alert_runbook_url:
        description: >-
          Prefix of the alerts' runbook links, with a trailing slash. The default means the copy on the status page.
        type: str
        default: docs/runbooks/
      central_logs:
        description: >-
          Whether all nodes send their logs, with secrets masked, to the hosts of the group monitoring. Build the log store first with `langflow-ha
          bundle build --only logs`. See docs/logs.md.
        type: bool
        default: false
      pgbouncer_enabled:
        description: Whether all LangFlow workers share their database connections through PgBouncer. See docs/sizing.md.
        type: bool
        default: false
      pgbouncer_pool_size:
        description: Connections that PgBouncer opens for the requests of the first LangFlow, at least 10. Knowledge bases get as many again.
        type: int
        default: 80
      sandbox_mode:
        description: Whether the connections of flows to unlisted destinations are not watched, only recorded, or refused. See docs/sandbox.md.
        type: str
        choices: [disabled, log, enforce]
        default: disabled
      sandbox_allow:
        description: Names, addresses and networks that flows may reach with a `sandbox_mode`, each with an optional port.
        type: list
        elements: str
        default: []
      packages_from_archive:
        description: >-
          Whether the nodes install Debian packages only from the offline archive that this kit was unpacked from. For air-gapped sites. See
          docs/airgap.md.
        type: bool
        default: false
      traces_enabled:
        description: >-
          Whether LangFlow's traces are collected, on the hosts of the group monitoring and at `trace_forward_url`. The collector
          has to be built first, `langflow-ha bundle build --only traces`. See docs/traces.md.
        type: bool
        default: false
      trace_sample_percent:
        description: Percentage of requests that are traced, with `traces_enabled`. A client's `traceparent` header overrides it, except for `trace_flows`.
        type: float
        default: 1.0
      trace_flows:
        description: >-
          Flows whose requests are always traced, by ID or by the name in the path. An entry that starts with a slash is a path prefix, such as
          /api/v2/workflows.
        type: list
        elements: str
        default: []
      trace_forward_url:
        description: >-
          Full URL of an external tracing system that receives all spans by OTLP over HTTP, such as https://otel.example.org/v1/traces. Empty for
          none.
        type: str
        default: ""
      trace_forward_headers:
        description: HTTP headers for `trace_forward_url`, as name and value. Store them in the vault.
        type: dict
        default: {}
      apt_mirror:
        description: The distribution's mirror (URL without the release), together with `apt_security_mirror`. Empty keeps the nodes' own package sources.
        type: str
        default: ""
      apt_security_mirror:
        description: Mirror of its security archive.
        type: str
        default: ""
      http_proxy_url:
        description: Proxy through which the nodes fetch packages. Empty for none.
        type: str
        default: ""
      no_proxy_hosts:
        description: Hosts that are reached without the proxy.
        type: list
        elements: str
        default: []
      extra_ca_certificates:
        description: PEM, DER or P7B files on the controller with additional CA certificates for the nodes to trust.
        type: list
        elements: str
        default: []
      ntp_servers:
        description: Time servers, in addition to the distribution's pool and to those that a node had before chrony was installed.
        type: list
        elements: str
        default: []
      take_over:
        description: >-
          Daemons that a node already runs and that the kit may replace: haproxy, keepalived, redis, valkey, etcd, node_exporter, prometheus,
          alertmanager or grafana. The kit stops them and archives their files in /var/backups. See docs/inventory.md.
        type: list
        elements: str
        default: []
      time_sync_enabled:
        description: Whether the kit synchronises the nodes' clocks.
        type: bool
        default: true
      firewall_enabled:
        description: Whether the kit manages a default-deny firewall on the nodes.
        type: bool
        default: true
      client_networks:
        description: Networks that may use the service (ports 80 and 443).
        type: list
        elements: str
        default: [0.0.0.0/0, "::/0"]
      operator_networks:
        description: >-
          Networks that may use SSH; the controller has to be in one of them. The default admits
          all and is refused in production.
        type: list
        elements: str
        default: [0.0.0.0/0, "::/0"]
      gateway_requests_per_address:
        description: API requests that a client address (IPv6 by /64) may send in a window; 0 = no limit. See docs/gateway.md.
        type: int
        default: 0
      gateway_requests_per_credential:
        description: API requests that may carry the same API key or token in a window; 0 = no limit.
        type: int
        default: 0
      gateway_window_seconds:
        description: Sliding window of the rate limits, and the value of Retry-After.
        type: int
        default: 10
      gateway_limit_mode:
        description: Whether a request over a rate limit gets 429 (`enforce`), or is only marked in the log (`count`).
        type: str
        choices: [enforce, count]
        default: enforce
      gateway_verify_tokens:
        description: LangFlow signs tokens with RS256, and the balancers verify them before a flow runs. A change logs every user out.
        type: bool
        default: false
      sso_issuer_url:
        description: Issuer of the OpenID Connect provider for single sign-on. Empty for none. See docs/gateway.md.
        type: str
        default: ""
      sso_jwks_url:
        description: URL of the provider's signing keys (`jwks_uri`).
        type: str
        default: ""
      sso_client_id:
        description: The site's client ID at the provider.
        type: str
        default: ""
      sso_client_secret:
        description: The site's client secret at the provider. Encrypt it with ansible-vault.
        type: str
        default: ""
      sso_subject_claim:
        description: >-
          The claim that identifies a user. Entra ID needs `oid` to link accounts.
          After a change, every user needs a new link, or gets a new account.
        type: str
        default: sub
      sso_groups_claim:
        description: The claim whose groups become a user's teams. Empty leaves teams to the operator.
        type: str
        default: groups
      sso_admin_group:
        description: The group whose members are LangFlow's administrators, as that claim spells it.
        type: str
        default: ""
      tenants:
        description: Further LangFlows behind the virtual IP, each with its own users and data. See docs/tenants.md.
        type: list
        elements: dict
        default: []
      edge_certificate_file:
        description: >-
          File on the controller with the site's certificate, followed by its chain: PEM, DER, P7B or PFX.
          Empty means one from the site's own CA.
        type: str
        default: ""
      edge_private_key_file:
        description: File on the controller with the key of `edge_certificate_file`. Empty if that file has the key.
        type: str
        default: ""
      edge_certificate_password:
        description: Password of a PFX file or an encrypted key, also for those of tenants. Keep it in the vault.
        type: str
        default: ""
      tls_ca_certificate:
        description: Certificate of the site's own CA (PEM). Made by `langflow-ha secrets init`.
        type: str
        required: true
      database_login:
        description: >-
          PostgreSQL role that LangFlow logs in as. Each password rotation switches to the next role, and `langflow-ha secrets rotate` writes it to
          the vault.
        type: str
        default: langflow
        choices: [langflow, langflow_a, langflow_b]

  host:
    short_description: Variables that an operator sets for a host
    options:
      cluster_address:
        description: IPv4 address at which the other nodes reach this one. The default is `ansible_host`; if that is a name, preflight finds the address.
        type: str
      cluster_further_addresses:
        description: Additional addresses of a database node, such as IPv6 addresses. Fast failover revokes the node's lease only if none of them responds.
        type: list
        elements: str
        default: []
      vip_interface:
        description: Interface for the VIPs. Empty means the interface that has the cluster address.
        type: str
        default: ""
      vip_base_priority:
        description: >-
          VRRP priority of a balancer, 101 to 214, and less than 40 from any other balancer's. With 0, the inventory order decides (200, 185 and 170
          for three).
        type: int
        default: 0
  secrets:
    short_description: Secrets that `langflow-ha secrets init` generates and stores in the vault
    options:
      secret_postgresql_superuser_password:
        description: PostgreSQL superuser.
        type: str
        required: true
      secret_postgresql_replication_password:
        description: PostgreSQL replication user.
        type: str
        required: true
      secret_postgresql_rewind_password:
        description: PostgreSQL user that a returning database node runs pg_rewind as.
        type: str
        required: true
      secret_patroni_rest_password:
        description: Patroni's REST interface, for calls that change something.
        type: str
        required: true
      secret_langflow_database_password:
        description: LangFlow's database user.
        type: str
        required: true
      secret_valkey_password:
        description: Valkey and its Sentinels.
        type: str
        required: true
      secret_minio_root_user:
        description: Random name of MinIO's root user. An older vault gets it from `langflow-ha secrets rotate store-root`.
        type: str
        default: ''
      secret_minio_root_password:
        description: MinIO's root user.
        type: str
        required: true
      secret_object_store_access_key:
        description: Access key with which LangFlow uses its bucket. With `storage_backend` s3 this is yours to set.
        type: str
        required: true
      secret_object_store_secret_key:
        description: Secret key that belongs to the access key.
        type: str
        required: true
      secret_langflow_secret_key:
        description: Fernet key with which LangFlow encrypts stored credentials. Without it, the credentials cannot be decrypted.
        type: str
        required: true
      secret_langflow_cache_signing_key:
        description: Key with which LangFlow signs cached values.
        type: str
        required: true
      secret_langflow_token_key:
        description: RSA private key (PEM) with which LangFlow signs tokens. Needed only with `gateway_verify_tokens`.
        type: str
      secret_sso_cookie_key:
        description: Key that encrypts the session cookies. Needed only with single sign-on.
        type: str
      secret_langflow_superuser_password:
        description: Password of `langflow_superuser`.
        type: str
        required: true
      secret_haproxy_stats_password:
        description: HAProxy's statistics page.
        type: str
        required: true
      secret_status_page_password:
        description: User `operator` of the status page, https://<virtual IP>/ha/.
        type: str
        required: true
      secret_monitoring_password:
        description: User `operator` of Prometheus and Alertmanager.
        type: str
        required: true
      secret_backup_passphrase:
        description: Passphrase that encrypts all backups. Keep a copy outside the site, because no backup can be restored without it.
        type: str
        required: true
      secret_backup_access_key:
        description: Access key for the backups' bucket. With `backup_target` s3 this is yours to set.
        type: str
        required: true
      secret_backup_secret_key:
        description: Secret key for `secret_backup_access_key`.
        type: str
        required: true
      secret_tls_ca_key:
        description: Key of the site's own CA (PEM).
        type: str
        required: true
