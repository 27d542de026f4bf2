---
argument_specs:
  main:
    short_description: Refuses bad input and unfit nodes before anything is changed
    options:
      preflight_skip:
        description: >-
          Checks to leave out, by the name that a finding shows in brackets. For recovery, when for
          instance a lost member must not stop the repair (`sizes`).
        type: list
        elements: str
        default: []
      preflight_components:
        description: What runs on this node (cluster, balancer, langflow, etcd, postgresql, valkey, minio, nfs_server, monitoring).
        type: list
        elements: str
        default: []
      preflight_address:
        description: Address under which the cluster knows this node.
        type: str
        default: ""
      preflight_vip_interface:
        description: Interface for the virtual addresses. Empty means the one that carries `preflight_address`.
        type: str
        default: ""
      preflight_vips:
        description: Virtual addresses with prefix length, IPv4 or IPv6.
        type: list
        elements: str
        default: []
      preflight_asked_directly:
        description: Names and addresses that playbooks ask from this node, and that no proxy may come between.
        type: list
        elements: str
        default: []
      preflight_share_server:
        description: Filer that this node has to reach. Empty for none.
        type: str
        default: ""
      preflight_share_directory:
        description: Directory that has to be mounted on this node already. Empty for none.
        type: str
        default: ""
      preflight_own_disks:
        description: Directories of the object store that must not be on the file system of `/` or `/var/lib`.
        type: list
        elements: str
        default: []
      preflight_edge_certificates:
        description: The operator's own certificate for the virtual IP in PEM form, then its chain. Empty for none.
        type: list
        elements: str
        default: []
      preflight_authorities:
        description: Certificates in PEM form of authorities that the node will trust besides Debian's.
        type: list
        elements: str
        default: []
      preflight_backup_directory:
        description: Directory of the backups that this node shares with others, so it has to be mounted. Empty for none.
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
        description: Name of the site, which its database was founded under.
        type: str
        default: langflow
      preflight_members:
        description: Members that are wanted, each with name and address, by component; `cluster` has all nodes.
        type: dict
        default: {cluster: [], etcd: [], postgresql: [], valkey: [], minio: []}
      preflight_removed:
        description: Hosts that are to leave or have left, each with name and address.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Inventory host name.}
          address: {type: str, required: true, description: Address that the others know it by.}
      preflight_leaving:
        description: Names of those that are being taken out by this run, and so may still be members.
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
        description: Where Patroni on this node tells its members. Empty for none.
        type: str
        default: ""
      preflight_database_dir:
        description: Data directory of PostgreSQL.
        type: path
        default: /var/lib/postgresql/17/langflow
      preflight_sentinel_files:
        description: Files that Sentinel keeps what it knows in; those that are not there are left out.
        type: list
        elements: path
        default: [/var/lib/valkey/langflow-ha-sentinel.conf, /var/lib/redis/langflow-ha-sentinel.conf]
      preflight_minio_environment_file:
        description: Environment of MinIO, with the list of its drives.
        type: path
        default: /etc/minio/minio.env
      preflight_minio_drives:
        description: Directories of the drives that MinIO is to have on this node.
        type: list
        elements: path
        default: []
      preflight_os_releases:
        description: Debian releases that a component can run on; `default` is for the rest.
        type: dict
        default:
          default: [bookworm, trixie]
          postgresql: [trixie]
          minio: [trixie]
      preflight_minimum_memory_mb:
        description: Memory that each component needs, in MiB. A node needs the sum over what runs on it.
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
          Size of the file system that each component needs, in MiB: that of /opt/langflow for LangFlow, that of /var/lib for the others.
          Summed like the memory. The store's part counts only without `preflight_own_disks`.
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
        description: Processors that a node needs for a component. The largest counts, they share.
        type: dict
        default:
          cluster: 1
          langflow: 2
          postgresql: 2
      preflight_maximum_clock_skew_seconds:
        description: How far a node's clock may be from the controller's and from the other nodes'.
        type: float
        default: 2.0
  inventory:
    short_description: Checks the inventory alone, without reaching a node
    options:
      preflight_skip:
        description: Checks to leave out, by the name that a finding shows in brackets.
        type: list
        elements: str
        default: []
  site:
    short_description: What an operator sets for a site
    description:
      - These are not read by any role. playbooks/group_vars/all/wiring.yml hands them to the roles.
    options:
      site_name:
        description: Name of the site. It is in the CA's name and is the scope of the database cluster, so it cannot change later.
        type: str
        default: langflow
      site_environment:
        description: >-
          What the site is for. In production, preflight refuses settings that only suit a laboratory, and
          drills ask for the site's name before they break anything.
        type: str
        choices: [production, test]
        default: production
      vip_ipv4:
        description: Virtual IPv4 address with prefix length, such as 198.18.10.100/24. Free, and in the balancers' subnet.
        type: str
        required: true
      vip_ipv6:
        description: Virtual IPv6 address with prefix length. Empty for none.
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
      vip_timing:
        description: >-
          How fast a lost balancer is noticed: an advert every 1 s (conservative), 0.3 s (balanced)
          or 0.1 s (fast). Faster is more sensitive to a busy hypervisor.
        type: str
        choices: [conservative, balanced, fast]
        default: balanced
      langflow_ha_mode:
        description: Whether all LangFlow nodes serve, or one serves and the others are warm.
        type: str
        choices: [active_active, active_standby]
        default: active_active
      fast_failover:
        description: >-
          Whether the lease of a PostgreSQL primary whose host is dead is ended at once, instead of waiting for
          Patroni's ttl (20 s). Needs three etcd members and three nodes. See docs/fast-failover.md.
        type: bool
        default: true
      langflow_version:
        description: LangFlow release to run. The kit needs a lock file for it.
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
        description: Password of `flows_owner`. It belongs into the vault.
        type: str
        default: ""
      storage_backend:
        description: >-
          Where LangFlow's files live: minio (on the nodes of that group), s3 (an object store that you have) or nfs (a
          directory that all LangFlow nodes share). See docs/storage.md.
        type: str
        choices: [minio, s3, nfs]
        default: minio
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
        description: Region of that object store.
        type: str
        default: us-east-1
      backup_s3_bucket:
        description: Bucket for backups, with `backup_target` s3. It has to exist.
        type: str
        default: ""
      backup_live_store_accepted:
        description: >-
          Accept backups in the store that holds LangFlow's files. They survive the loss of the database, not the
          loss of that store.
        type: bool
        default: false
      external_nfs_server:
        description: Address or name of your filer, with `storage_backend` nfs. Empty means the host in the group nfs_server.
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
        description: Directory on the host of the group nfs_server, best on a disk of its own.
        type: str
        default: /srv/nfs/langflow
      shared_files_owner_id:
        description: >-
          Number of the user and of the group that the shared directory belongs to, with `storage_backend` nfs. LangFlow's user gets
          it on every node.
        type: int
        default: 860
      alert_mail_to:
        description: Addresses that get every alert by mail. For all `alert_*` the inventory needs the group monitoring.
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
        description: User at the mail server. Empty means none.
        type: str
        default: ""
      alert_smtp_password:
        description: Password of `alert_smtp_user`. It belongs into the vault.
        type: str
        default: ""
      alert_webhook_urls:
        description: URLs that get every alert as JSON.
        type: list
        elements: str
        default: []
      alert_slack_url:
        description: Incoming webhook of Slack, or of what understands the same (Mattermost, Rocket.Chat). It belongs into the vault.
        type: str
        default: ""
      alert_deadman_url:
        description: URL of a service outside the cluster that is told every minute that the alerting works, and calls you when it is not.
        type: str
        default: ""
      overload_enabled:
        description: Add a prepared spare node when an overload alert fires.
        type: bool
        default: false
      overload_url:
        description: Where the monitoring nodes reach the receiver, https://HOST:PORT/overload; HOST is in its certificate.
        type: str
        default: ""
      overload_token:
        description: What proves that a message is Alertmanager's, 24 characters or more. It belongs into the vault.
        type: str
        default: ""
      overload_user:
        description: Account on the controller that runs the playbook; it has the SSH keys and may write the inventory.
        type: str
        default: root
      overload_vault_password_file:
        description: File on the controller with the vault's password, which that account may read. Empty means ansible.cfg's.
        type: str
        default: ""
      overload_cooldown_minutes:
        description: Minutes from one run to the next.
        type: int
        default: 60
      overload_groups:
        description: Groups that a spare joins.
        type: list
        elements: str
        default: [cluster, langflow]
      alert_runbook_url:
        description: Where you publish docs/runbooks, with the slash at its end. The default is the path in the kit.
        type: str
        default: docs/runbooks/
      central_logs:
        description: >-
          Whether the logs of all nodes go to the hosts of the group monitoring, secrets masked. The store has to be built
          first, `langflow-ha bundle build --only logs`. See docs/logs.md.
        type: bool
        default: false
      packages_from_archive:
        description: >-
          Whether the nodes install Debian packages from the archive that this kit was opened from, and from nowhere else: for a site
          without a way out. See docs/airgap.md.
        type: bool
        default: false
      traces_enabled:
        description: >-
          Whether LangFlow's traces are collected, on the hosts of the group monitoring and at `trace_forward_url`. The collector
          has to be built first, `langflow-ha bundle build --only traces`. See docs/traces.md.
        type: bool
        default: false
      trace_sample_percent:
        description: >-
          How many percent of the requests are recorded, with `traces_enabled`. A client that sends a `traceparent` decides
          itself, but for `trace_flows`.
        type: float
        default: 1.0
      trace_flows:
        description: >-
          Flows of which every request is recorded, by id or by the name in the path; with a slash at its beginning, the
          beginning of a path, such as /api/v2/workflows.
        type: list
        elements: str
        default: []
      trace_forward_url:
        description: >-
          A tracing system of your own that gets all spans, by OTLP over HTTP: the whole URL, such as
          https://otel.example.org/v1/traces. Empty for none.
        type: str
        default: ""
      trace_forward_headers:
        description: Headers for that URL, as name and value. They belong into the vault.
        type: dict
        default: {}
      apt_mirror:
        description: Debian mirror (URL without the release), together with `apt_security_mirror`. Empty keeps the nodes' own package sources.
        type: str
        default: ""
      apt_security_mirror:
        description: Mirror of Debian's security archive.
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
        description: PEM files on the controller with authorities that the nodes shall trust.
        type: list
        elements: str
        default: []
      ntp_servers:
        description: Time servers. Empty keeps the distribution's pool.
        type: list
        elements: str
        default: []
      time_sync_enabled:
        description: Whether the kit keeps the nodes' clocks in step.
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
      edge_certificate_file:
        description: PEM file on the controller, the site's certificate first, then its chain. Empty means one from the site's own CA.
        type: str
        default: ""
      edge_private_key_file:
        description: PEM file on the controller with the key of `edge_certificate_file`.
        type: str
        default: ""
      tls_ca_certificate:
        description: Certificate of the site's own CA (PEM). Made by `langflow-ha secrets init`.
        type: str
        required: true
      database_login:
        description: >-
          Role that LangFlow logs in to its database with. Each new password comes with the next one: `langflow-ha secrets rotate` writes it
          to the vault.
        type: str
        default: langflow
        choices: [langflow, langflow_a, langflow_b]

  host:
    short_description: What an operator sets for a host
    options:
      cluster_address:
        description: Address under which the other nodes reach this one. Default is `ansible_host`.
        type: str
      cluster_further_addresses:
        description: >-
          Further addresses of a database node, IPv6 ones say. Before the lease of its database is ended, it has to
          be silent at all of them.
        type: list
        elements: str
        default: []
      vip_interface:
        description: Interface for the virtual addresses. Empty means the one that carries the cluster address.
        type: str
        default: ""
      vip_base_priority:
        description: VRRP priority of a balancer, 101 to 214, less than 40 from any other's. With 0 the order decides; of three they are 200, 185 and 170.
        type: int
        default: 0
  secrets:
    short_description: What `langflow-ha secrets init` makes and the vault holds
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
        description: User with which a returning database node rewinds itself.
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
        description: Fernet key with which LangFlow encrypts stored credentials. When it is lost, so are they.
        type: str
        required: true
      secret_langflow_cache_signing_key:
        description: Key with which LangFlow signs cached values.
        type: str
        required: true
      secret_langflow_superuser_password:
        description: Password of `langflow_superuser`.
        type: str
        required: true
      secret_haproxy_stats_password:
        description: HAProxy's statistics page.
        type: str
        required: true
      secret_status_page_password:
        description: The status page, https://<virtual IP>/ha/, of user `operator`.
        type: str
        required: true
      secret_monitoring_password:
        description: Prometheus and Alertmanager, of user `operator`.
        type: str
        required: true
      secret_backup_passphrase:
        description: Passphrase that encrypts all backups. Keep a copy outside the site; without it they are lost.
        type: str
        required: true
      secret_backup_access_key:
        description: Access key for the backups' bucket. With `backup_target` s3 this is yours to set.
        type: str
        required: true
      secret_backup_secret_key:
        description: Secret key that belongs to it.
        type: str
        required: true
      secret_tls_ca_key:
        description: Key of the site's own CA (PEM).
        type: str
        required: true
