---
argument_specs:
  main:
    short_description: Install and run a hardened LangFlow from an offline bundle
    options:
      langflow_version:
        type: str
        default: 1.13.0
        description: LangFlow version. The kit or the inventory must have a lock of it; see docs/upgrade.md.
      langflow_extra_requirements:
        type: list
        elements: str
        default: []
        description: Python packages to install with LangFlow. If any are set, the lock file in langflow_lock_directory replaces the role's.
      langflow_lock_directory:
        type: str
        default: ""
        description: Directory on the controller with the site's lock files, which replace the role's.
      langflow_bundle_directory:
        type: path
        default: .artefacts
        description: Controller directory with the bundles built by `langflow-ha bundle build`.
      langflow_system:
        type: str
        default: debian13
        description: The node's operating system, as `langflow-ha bundle` names it.
      langflow_python_tag:
        type: str
        default: cp313
        description: Tag of the node's Python, which selects the lock file. Empty on an unsupported system.
      langflow_bundle:
        type: str
        default: ""
        description: Bundle on the controller; empty selects the one in langflow_bundle_directory that matches the version, lock file and interpreter.
      langflow_bundle_sha256:
        type: str
        default: ""
        description: 'SHA-256 of the bundle; empty reads it from the file `<langflow_bundle>.sha256`.'
      langflow_uncompiled_packages:
        type: list
        elements: str
        default: [datamodel_code_generator, kubernetes, litellm, mpmath, pip, sympy, transformers]
        description: >-
          Python packages, by import name, that get no bytecode when a node installs a release. They work, but each process imports them more slowly.
      langflow_keep_releases:
        type: int
        default: 2
        description: Number of old releases kept on the node for a rollback, excluding the current release.
      langflow_state:
        type: str
        default: started
        choices: [started, stopped]
        description: Whether LangFlow runs and starts at boot.
      langflow_standby_marker:
        type: str
        default: ""
        description: File that exists while the node is at a standby site, where LangFlow is enabled but not started. Empty without a second site.
      langflow_dependent_units:
        type: list
        elements: str
        default: []
        description: Units that run on LangFlow's Python environment. At a standby site, a new release restarts them.
      langflow_node_name:
        type: str
        default: "{{ inventory_hostname | member_name }}"
        description: Name of this node; it appears at the end of the database's application_name.
      langflow_user_id:
        type: int
        default: 0
        description: >-
          UID and GID of the user langflow; 0 lets the distribution choose. With langflow_storage nfs it must be
          the same on every node.
      langflow_address:
        type: str
        required: true
        description: Address of this node that LangFlow listens on.
      langflow_port:
        type: int
        default: 7860
        description: TCP port of the user interface and the API.
      langflow_metrics_port:
        type: int
        default: 9190
        description: TCP port of the Prometheus metrics; LangFlow binds it on every address.
      langflow_public_url:
        type: str
        required: true
        description: URL that users open, as https://name without a path.
      langflow_superuser:
        type: str
        default: admin
        description: Name of the first administrator, created once.
      langflow_superuser_former_password:
        type: str
        default: ""
        description: The previous superuser password, during a password change.
      langflow_superuser_password:
        type: str
        required: true
        no_log: true
        description: Password of the first administrator; at least 12 characters.
      langflow_log_level:
        type: str
        default: info
        choices: [debug, info, warning, error, critical]
        description: Log level.
      langflow_trace_endpoint:
        description: Full OTLP/HTTP URL for spans, such as http://127.0.0.1:4318/v1/traces. Empty disables the export.
        type: str
        default: ""
      langflow_trace_sample_ratio:
        description: Trace sample ratio (0 to 1) for runs not started by a request. The balancer samples requests.
        type: float
        default: 0.01
      langflow_trace_database:
        description: Whether traces have a span for each SQL statement, about fifty per run.
        type: bool
        default: false
      langflow_trace_ids:
        description: Whether log lines carry their request's trace ID. Always on when langflow_trace_endpoint is set.
        type: bool
        default: false
      langflow_external_database:
        description: The parts of the connection that an external PostgreSQL replaces. Empty for the kit's own.
        type: dict
        default: {}
      langflow_database_host:
        type: str
        default: 127.0.0.1
        description: Address of the PostgreSQL primary; by default the local backend proxy.
      langflow_database_port:
        type: int
        default: 5432
        description: TCP port of the database.
      langflow_database_name:
        type: str
        default: langflow
        description: Name of LangFlow's database.
      langflow_database_user:
        type: str
        default: langflow
        description: Owner of both databases.
      langflow_database_password:
        type: str
        required: true
        no_log: true
        description: Password of langflow_database_user.
      langflow_database_sslmode:
        type: str
        default: verify-full
        choices: [disable, require, verify-ca, verify-full]
        description: libpq's sslmode.
      langflow_vector_database_name:
        type: str
        default: langflow_kb
        description: Database of the knowledge bases, with the extension vector.
      langflow_ca_file:
        type: path
        default: /etc/langflow-ha/tls/ca.crt
        description: CA certificate that the database's certificate is checked against.
      langflow_ca_bundle:
        type: path
        default: /etc/ssl/certs/ca-certificates.crt
        description: Trust store for all other client libraries (object storage, model providers).
      langflow_database_pooler_port:
        type: int
        default: 0
        description: Port of PgBouncer. Unless it is 0, LangFlow connects there and keeps no pools of its own.
      langflow_database_pool_size:
        type: int
        default: 10
        description: Connections that one worker keeps open.
      langflow_database_max_overflow:
        type: int
        default: 20
        description: Connections that one worker may open in addition to langflow_database_pool_size.
      langflow_database_connect_timeout:
        type: int
        default: 20
        description: Seconds that a new database connection may take, including the wait for a primary in the backend proxy.
      langflow_default_upload_megabytes:
        type: int
        default: 256
        description: Default of `langflow_max_upload_megabytes`.
      langflow_max_upload_megabytes:
        type: int
        default: "{{ langflow_default_upload_megabytes }}"
        description: Largest upload that LangFlow accepts and that the editor offers, in MiB.
      langflow_database_pool_timeout:
        type: int
        default: 10
        description: Seconds that a request waits for a free connection.
      langflow_job_queue:
        type: str
        default: redis
        choices: [redis, asyncio]
        description: Queue for running builds; redis shares them between nodes, asyncio keeps them in the process.
      langflow_valkey_host:
        type: str
        default: 127.0.0.1
        description: Address of the Valkey master; by default the local backend proxy.
      langflow_valkey_port:
        type: int
        default: 6379
        description: TCP port of Valkey.
      langflow_valkey_user:
        type: str
        default: ""
        description: User of Valkey. Empty means the default user.
      langflow_valkey_password:
        type: str
        default: ""
        no_log: true
        description: Password of Valkey; needed with langflow_job_queue redis.
      langflow_rate_limit_timeout:
        type: int
        default: 1
        description: Seconds that the (synchronous) rate limiter waits for Valkey.
      langflow_logins_per_minute:
        type: int
        default: 5
        description: Login attempts per minute from one client address, including successful ones.
      langflow_queue_ttl:
        type: int
        default: "{{ langflow_run_timeout_seconds | int + 600 }}"
        description: Seconds that a build's events stay in Valkey after the last event.
      langflow_background_lease_ttl:
        type: int
        default: 14
        description: Seconds of LangFlow's own lease on a run. It fails no run, because langflow-ha-runs decides that.
      langflow_background_heartbeat_interval:
        type: int
        default: 2
        description: Seconds between LangFlow's own heartbeats of a run. The kit writes its heartbeats every 2 s.
      langflow_background_watchdog_interval:
        type: int
        default: 1
        description: Seconds between LangFlow's checks for runs whose wait for a person's input has expired.
      langflow_background_retention_days:
        type: int
        default: 30
        description: Days that rows of finished background runs are kept; 0 keeps them for ever. A lost run stays until it is retried or dismissed.
      langflow_max_flow_versions:
        type: int
        default: 0
        description: Saved versions of one flow, above which the next save deletes the oldest; 0 keeps all.
      langflow_background_concurrency:
        type: int
        default: 5
        description: Background, trigger and schedule runs that one process executes at a time.
      langflow_webhook_concurrency:
        type: int
        default: 200
        description: Webhook runs that one process executes at a time.
      langflow_webhook_backlog:
        type: int
        default: 10000
        description: Queued webhooks of all nodes, above which senders get 503. Each tenant has its own backlog.
      langflow_background_backlog:
        type: int
        default: 10000
        description: Queued background runs of all nodes, above which senders get 503. Triggers and schedules are not refused.
      langflow_webhook_max_megabytes:
        type: int
        default: 50
        description: Largest body of a webhook, in MiB. A larger one gets 413.
      langflow_pool:
        type: str
        default: ""
        description: The pool whose queued runs this node executes. Empty on a site without pools; tenants ignore it.
      langflow_takes_over_pools:
        type: list
        elements: str
        default: []
        description: Other pools whose unclaimed queued runs this node takes.
      langflow_storage:
        type: str
        default: s3
        choices: [s3, nfs]
        description: Storage for uploaded files; nfs runs LangFlow in its dev profile.
      langflow_s3_endpoint:
        type: str
        default: https://127.0.0.1:9000
        description: URL of the object storage.
      langflow_s3_region:
        type: str
        default: us-east-1
        description: Region of the bucket.
      langflow_s3_bucket:
        type: str
        default: langflow
        description: Bucket; it must exist.
      langflow_s3_prefix:
        type: str
        default: files
        description: Prefix of every object.
      langflow_s3_access_key:
        type: str
        default: ""
        description: Access key; needed with langflow_storage s3.
      langflow_s3_secret_key:
        type: str
        default: ""
        no_log: true
        description: Secret key; needed with langflow_storage s3.
      langflow_share_storage_keys:
        type: bool
        default: false
        description: Whether every user's components get the keys and the endpoint of the cluster's object store.
      langflow_flows_s3_endpoint:
        type: str
        default: ""
        description: URL of the S3 service that components reach with their own keys. Empty means Amazon's.
      langflow_shared_directory:
        type: path
        default: ""
        description: >-
          Directory for files with langflow_storage nfs. It must exist only while the share is mounted, and be owned
          by langflow_user_id.
      langflow_secret_key:
        type: str
        required: true
        no_log: true
        description: Fernet key that encrypts stored credentials and signs sessions; the same on every node.
      langflow_cache_signing_key:
        type: str
        required: true
        no_log: true
        description: Key that signs cached objects; the same on every node.
      langflow_token_private_key:
        type: str
        default: ""
        no_log: true
        description: RSA private key (PEM) that signs tokens with RS256; the same on every node. Empty = HS256 with the secret key.
      langflow_custom_components:
        type: str
        default: admin_only
        choices: [all, admin_only, forbidden]
        description: >-
          Who may run components with their own code. Python Interpreter also needs langflow_code_interpreters.
      langflow_code_interpreters:
        type: bool
        default: "{{ langflow_custom_components == 'all' }}"
        description: >-
          Whether the users whom langflow_custom_components allows may also run Python Interpreter, Smart Transform and
          the other components that execute code from an input or a model.
      langflow_sharing:
        type: bool
        default: true
        description: Whether shares of projects and flows take effect, also in tenants. See docs/sharing.md.
      langflow_components_directory:
        type: path
        default: ""
        description: >-
          Controller directory with custom components, as `<category>/<file>.py`. It is copied to every node, into a directory named
          after its digest. Empty means none.
      langflow_ssrf_allowed_hosts:
        type: list
        elements: str
        default: []
        description: Private hosts, addresses or networks that flows may reach.
      langflow_kb_allowed_hosts:
        type: list
        elements: str
        default: []
        description: External hosts that may store knowledge bases.
      langflow_provider_credential_allowed_hosts:
        type: list
        elements: str
        default: []
        description: Hosts that may receive provider keys from the server's environment.
      langflow_denied_addresses:
        type: list
        elements: str
        default: [169.254.169.254, "fd00:ec2::254", "fd20:ce::254"]
        description: >-
          Addresses or networks that are blocked for everything in LangFlow's unit, including flow code. The defaults are the cloud metadata
          services (AWS, Google, Azure and others), which give the machine's credentials to any caller. Set it to empty if flows need them.
          An address that is a name server in the node's `/etc/resolv.conf`, as on Google Cloud, is not blocked.
      langflow_extra_environment:
        type: dict
        default: {}
        description: Additional environment variables; they override the role's.
      langflow_models:
        type: list
        elements: dict
        default: []
        no_log: true
        description: Model providers of all users and visitors, each with `provider`, `url`, `api_key` and optionally `user_header`. See docs/models.md.
      langflow_shared_variables:
        type: list
        elements: dict
        default: []
        no_log: true
        description: Global variables of all users and visitors, each with `name`, `value`, and for a key `url` or `secret`.
      langflow_mcp_servers:
        type: list
        elements: dict
        default: []
        no_log: true
        description: MCP servers of all users and visitors, each with `name`, and `url` and `headers` or `command`, `args` and `env`.
      langflow_proxy_url:
        type: str
        default: ""
        no_log: true
        description: HTTP proxy for the requests of flows, as http://host:port or http://user:password@host:port. Empty means none.
      langflow_proxy_relay:
        type: str
        default: ""
        description: URL of a local relay that adds the login of langflow_proxy_url. LangFlow then gets this URL instead.
      langflow_no_proxy_hosts:
        type: list
        elements: str
        default: []
        description: Names, domains (.example.org) and addresses that flows reach without the proxy. Networks are not supported.
      langflow_cluster_addresses:
        type: list
        elements: str
        default: []
        description: The cluster's own addresses and public name, which never go through the proxy.
      langflow_sandbox_proxy:
        type: str
        default: ""
        description: URL of the sandbox's local proxy. It replaces langflow_proxy_url, and also serves the object store and langflow_no_proxy_hosts.
      langflow_sandbox_hosts:
        type: list
        elements: str
        default: []
        description: Hosts that the sandbox allows. LangFlow's SSRF protection leaves their check to the sandbox.
      langflow_mcp_servers_locked:
        type: bool
        default: true
        description: Whether only administrators may add and change MCP servers.
      langflow_mcp_sse_enabled:
        type: bool
        default: false
        description: Whether LangFlow also serves MCP over the older SSE transport, whose clients must keep cookies.
      langflow_mcp_allowed_packages:
        type: list
        elements: str
        default: []
        description: Packages that MCP servers may download and run with uvx or npx.
      langflow_mcp_allowed_variables:
        type: list
        elements: str
        default: []
        description: Environment variables that the configuration of a local MCP server may set.
      langflow_executable_memory:
        type: bool
        default: "{{ langflow_mcp_allowed_packages | as_list | length > 0 }}"
        description: Whether flows and their child processes may map executable memory, as Node.js and Numba do.
      langflow_dispatches_triggers:
        type: bool
        default: true
        description: Whether this node may take the lease to run the flows of triggers and schedules.
      langflow_listeners_enabled:
        type: bool
        default: false
        description: Whether one node at a time runs `langflow listeners`, for triggers that hold a connection or poll, such as Slack Socket Mode.
      langflow_run_timeout_seconds:
        type: int
        default: 300
        description: The longest flow run. The timeouts of LangFlow, the balancers and the health agent follow it.
      langflow_background_timeout_seconds:
        type: int
        default: 0
        description: The longest background run, without the time it waits for a person's input. 0 means no limit.
      langflow_v1_timeout_seconds:
        type: int
        default: 0
        description: The longest run through /api/v1/run, a webhook, the responses API or MCP. 0 means no limit.
      langflow_workers:
        type: int
        default: 1
        description: Worker processes that serve all users. Each uses one core; see docs/sizing.md.
      langflow_worker_timeout:
        type: int
        default: "{{ langflow_run_timeout_seconds }}"
        description: Seconds that a flow may block LangFlow's event loop before its run is ended.
      langflow_component_cpu_seconds:
        type: int
        default: 60
        description: CPU time of one uninterrupted call in a component, after which its run is ended.
      langflow_run_cpu_seconds:
        type: int
        default: 900
        description: CPU time after which a run is ended.
      langflow_run_memory_megabytes:
        type: int
        default: >-
          {{ langflow_memory_max | human_to_bytes // 4194304 if langflow_memory_max | string is match('[0-9.]+[KMGT]?$') else 1024 }}
        description: Memory in MiB at which a run is ended; by default a quarter of langflow_memory_max.
      langflow_isolated_workers:
        type: int
        default: 2
        description: Runs of isolated flows that a node executes at once, each in a process of its own.
      langflow_repeat_policy:
        type: str
        default: listed
        choices: [listed, without_side_effects]
        description: >-
          Which lost runs start again by themselves: those of background_runs_repeatable_flows, or also those of flows
          that have only components without side effects.
      langflow_memory_max:
        type: str
        default: 4G
        description: Memory at which the kernel kills LangFlow (systemd's MemoryMax).
      langflow_memory_high:
        type: str
        default: 3G
        description: Memory above which LangFlow is throttled (systemd's MemoryHigh).
      langflow_cpu_quota:
        type: str
        default: ""
        description: systemd's CPUQuota, such as 200%; empty is no limit.
      langflow_cpu_weight:
        type: int
        default: 60
        description: >-
          CPU weight of the unit. It is below 100 so that flows on a busy node do not starve the cluster
          services, and above the weights (at most 50) of Prometheus, Alertmanager, logs, traces and backups.
      langflow_tasks_max:
        type: int
        default: 512
        description: systemd's TasksMax.
      langflow_systemd_version:
        type: int
        default: 257
        description: Version of the node's systemd.
      langflow_restart_sec:
        type: int
        default: 3
        description: >-
          Seconds between an exit and the next start. From systemd 254 on (Debian 13), the delay doubles after each further exit, up to eight times this value.
      langflow_instance:
        type: str
        default: ""
        description: Name of the tenant that the entry point `instance` configures.
      langflow_tenant_units:
        type: list
        elements: str
        default: []
        description: Units of this node's tenants, which share the release and so stop and start with LangFlow.
      langflow_sso_environment:
        type: dict
        default: {}
        description: LangFlow's settings for external authentication.
      langflow_start_tries:
        type: int
        default: 4
        description: Number of attempts that a playbook makes to start LangFlow; at least 1.
      langflow_keep_stopped:
        type: bool
        default: false
        description: Whether LangFlow stays stopped across a reboot after a playbook stops it for database work.
      langflow_start_timeout:
        type: int
        default: 420
        description: Seconds that a start may take, including the pre-start check and the wait for readiness.
      langflow_graceful_timeout:
        type: int
        default: "{{ langflow_run_timeout_seconds }}"
        description: >-
          Seconds that a stopping process waits for its requests and executing runs, including webhooks and background
          runs. A run that takes longer is lost. Queued runs go to other nodes.
      langflow_dependency_timeout:
        type: int
        default: 60
        description: Seconds that the pre-start check waits for the database, queue and file storage.
      langflow_ready_timeout:
        type: int
        default: 300
        description: Seconds that a start waits for readiness.
      langflow_after_units:
        type: list
        elements: str
        default:
          - backend-proxy.service
        description: Units that LangFlow wants and is ordered after.
      langflow_no_log:
        type: bool
        default: true
        description: Hide tasks that handle secrets.
  restart:
    short_description: Restart LangFlow gracefully and wait until it is ready
    options:
      langflow_address:
        type: str
        required: true
        description: Address of this node that LangFlow listens on.
      langflow_port:
        type: int
        default: 7860
        description: TCP port of the user interface and the API.
  start:
    short_description: Start and enable LangFlow, and wait until it is ready
    options:
      langflow_address:
        type: str
        required: true
        description: Address of this node that LangFlow listens on.
      langflow_port:
        type: int
        default: 7860
        description: TCP port of the user interface and the API.
      langflow_instance:
        type: str
        default: ""
        description: Name of the tenant that the entry point `instance` configures.
      langflow_tenant_units:
        type: list
        elements: str
        default: []
        description: Units of this node's tenants, which share the release and so stop and start with LangFlow.
      langflow_sso_environment:
        type: dict
        default: {}
        description: LangFlow's settings for external authentication.
      langflow_start_tries:
        type: int
        default: 4
        description: Number of attempts that a playbook makes to start LangFlow; at least 1.
  turn:
    short_description: Record that LangFlow is drained for a restart, so that an interrupted run can resume
    options:
      langflow_turn_over:
        type: bool
        default: false
        description: Whether the node receives traffic again; true removes the marker.
  stop:
    short_description: Stop LangFlow gracefully on this node
    options:
      langflow_keep_stopped:
        type: bool
        default: false
        description: Whether LangFlow stays stopped across a reboot after a playbook stops it for database work.
  rollback:
    short_description: Roll back to a previous release and its last working settings, effective at the next start
    options:
      langflow_former_release:
        type: path
        required: true
        description: Directory of the release, below /opt/langflow/releases.
  migrate:
    short_description: Migrate the database with the installed release of langflow_version
    options: {}
  superuser:
    short_description: Change the LangFlow superuser's password during a rotation
    options:
      langflow_superuser_password:
        type: str
        required: true
        description: The new superuser password.
  provide:
    short_description: Give a deployed LangFlow changed models and shared variables, without a restart
    options: {}
  retire:
    short_description: Delete the settings saved with other releases, because their secrets are no longer valid
    options: {}
