---
# --- What to run -------------------------------------------------------------
langflow_version: 1.13.0
# Extra packages to install, and the controller directory where `langflow-ha bundle lock` wrote their lock files.
langflow_extra_requirements: []
langflow_lock_directory: ""
# Directory on the controller where `langflow-ha bundle build` puts the wheel bundles.
langflow_bundle_directory: .artefacts
langflow_system: debian13
langflow_python_tag: cp313
# Path of a specific bundle; empty selects the bundle in that directory that matches the version, lock file and interpreter.
langflow_bundle: ""
# SHA-256 of that file; empty reads it from `<langflow_bundle>.sha256` beside it.
langflow_bundle_sha256: ""
# LangFlow does not load these at its start, and they are over a third of the code.
langflow_uncompiled_packages: [datamodel_code_generator, kubernetes, litellm, mpmath, pip, sympy, transformers]
# Number of old releases kept on the node for a rollback, excluding the current release.
langflow_keep_releases: 2
langflow_state: started
# While this file exists, the node is at a standby site, and LangFlow is enabled but not started.
langflow_standby_marker: ""
langflow_dependent_units: []
# The tenant that the entry point instance configures, and the units of this node's tenants.
langflow_instance: ""
langflow_tenant_units: []

# --- Node identity -----------------------------------------------------------
langflow_node_name: "{{ inventory_hostname | member_name }}"
# UID and GID; 0 lets the distribution choose.
langflow_user_id: 0
langflow_port: 7860
langflow_metrics_port: 9190

# --- Superuser and logging ---------------------------------------------------
langflow_superuser: admin
# The previous password, during a password change.
langflow_superuser_former_password: ""
langflow_log_level: info

# --- Traces ------------------------------------------------------------------
# Full OTLP/HTTP URL for spans, such as http://127.0.0.1:4318/v1/traces. Empty: nothing is sent.
langflow_trace_endpoint: ""
# Sample ratio (0 to 1) for runs not started by a request. The balancer samples requests.
langflow_trace_sample_ratio: 0.01
# Also record a span for each SQL statement, about fifty per run.
langflow_trace_database: false
# Whether log lines carry their request's trace ID. Always on when an endpoint is set.
langflow_trace_ids: false

# --- Database, through the local backend proxy -------------------------------
langflow_database_host: 127.0.0.1
langflow_database_port: 5432
# Port of PgBouncer, which replaces the port above and LangFlow's own pools; 0 = none.
langflow_database_pooler_port: 0
langflow_database_name: langflow
langflow_database_user: langflow
langflow_database_sslmode: verify-full
langflow_vector_database_name: langflow_kb
langflow_ca_file: /etc/langflow-ha/tls/ca.crt
langflow_ca_bundle: /etc/ssl/certs/ca-certificates.crt
langflow_database_pool_size: 10
langflow_database_max_overflow: 20
# Seconds a request waits for a free connection before it fails.
langflow_database_pool_timeout: 10
langflow_database_connect_timeout: 20

# --- Queue and rate limits ---------------------------------------------------
langflow_job_queue: redis
langflow_valkey_host: 127.0.0.1
langflow_valkey_port: 6379
langflow_valkey_user: ""
langflow_valkey_password: ""
# Seconds. The rate limiter is synchronous, so it blocks the whole worker while it waits.
langflow_rate_limit_timeout: 1
langflow_logins_per_minute: 5
langflow_queue_ttl: "{{ langflow_run_timeout_seconds | int + 600 }}"
# LangFlow's own lease settings, in seconds. They fail no run: only langflow-ha-runs declares a run lost.
langflow_background_lease_ttl: 14
langflow_background_heartbeat_interval: 2
langflow_background_watchdog_interval: 1
langflow_background_retention_days: 30
# Saved versions of one flow, above which LangFlow deletes the oldest. 0 keeps all.
langflow_max_flow_versions: 0
# Runs that one process executes at a time.
langflow_background_concurrency: 5
langflow_webhook_concurrency: 200
# Queued runs of all nodes, above which senders get 503.
langflow_webhook_backlog: 10000
langflow_background_backlog: 10000
langflow_webhook_max_megabytes: 50
# Which lost runs start again by themselves: listed or without_side_effects.
langflow_repeat_policy: listed
# This node's pool, and the other pools whose unclaimed queued runs it takes.
langflow_pool: ""
langflow_takes_over_pools: []

# --- Files -------------------------------------------------------------------
langflow_storage: s3
langflow_default_upload_megabytes: 256
langflow_max_upload_megabytes: "{{ langflow_default_upload_megabytes }}"
langflow_s3_endpoint: https://127.0.0.1:9000
langflow_s3_region: us-east-1
langflow_s3_bucket: langflow
langflow_s3_prefix: files
langflow_s3_access_key: ""
langflow_s3_secret_key: ""
# Whether components without keys of their own get the keys and endpoint above.
langflow_share_storage_keys: false
# The S3 endpoint of components with their own keys. Empty: Amazon's.
langflow_flows_s3_endpoint: ""
# For `langflow_storage: nfs`: a directory that exists only while the share is mounted.
langflow_shared_directory: ""

# --- Security ----------------------------------------------------------------
# Who may run components with their own code: all, admin_only or forbidden.
langflow_custom_components: admin_only
# Whether those users may also run Python Interpreter and the other components that execute their input.
langflow_code_interpreters: "{{ langflow_custom_components == 'all' }}"
# Whether shares of projects and flows take effect (docs/sharing.md).
langflow_sharing: true
# Controller directory with custom components, as <category>/<file>.py. Copied to every node. Empty: none.
langflow_components_directory: ""
# Private hosts that flows may reach (an in-house model server, for example).
langflow_ssrf_allowed_hosts: []
langflow_kb_allowed_hosts: []
langflow_provider_credential_allowed_hosts: []
# Addresses blocked for all flow code. The defaults are cloud metadata services, which expose the machine's credentials.
langflow_denied_addresses: [169.254.169.254, "fd00:ec2::254", "fd20:ce::254"]
# Applied last, so it overrides everything above. Values are strings.
langflow_extra_environment: {}

# --- What all users get: see docs/models.md ----------------------------------
langflow_models: []
langflow_shared_variables: []
langflow_mcp_servers: []

# --- Outbound proxy for flows ------------------------------------------------
langflow_proxy_url: ""
langflow_proxy_relay: ""
# Reached without the proxy, in addition to loopback and the object store.
langflow_no_proxy_hosts: []
langflow_cluster_addresses: []
# The sandbox's local proxy, which replaces the proxy above, and the hosts whose addresses it checks in LangFlow's place.
langflow_sandbox_proxy: ""
langflow_sandbox_hosts: []

# --- MCP and listeners -------------------------------------------------------
langflow_mcp_servers_locked: true
langflow_mcp_sse_enabled: false
langflow_mcp_allowed_packages: []
langflow_mcp_allowed_variables: []
# Node.js, and so every npx server, compiles to machine code at run time.
langflow_executable_memory: "{{ langflow_mcp_allowed_packages | as_list | length > 0 }}"
langflow_listeners_enabled: false
langflow_dispatches_triggers: true

# --- Process -----------------------------------------------------------------
langflow_workers: 1
# The longest flow run. The other timeouts of a run follow it.
langflow_run_timeout_seconds: 300
# The longest background run; 0 for no limit.
langflow_background_timeout_seconds: 0
langflow_v1_timeout_seconds: 0
langflow_worker_timeout: "{{ langflow_run_timeout_seconds }}"
# The CPU time of one uninterrupted call in a component, and of a whole run.
langflow_component_cpu_seconds: 60
langflow_run_cpu_seconds: 900
langflow_run_memory_megabytes: >-
  {{ langflow_memory_max | human_to_bytes // 4194304 if langflow_memory_max | string is match('[0-9.]+[KMGT]?$') else 1024 }}
# Runs of isolated flows that the node executes at once, each in a process of its own.
langflow_isolated_workers: 2
langflow_memory_max: 4G
langflow_memory_high: 3G
langflow_cpu_quota: ""
langflow_cpu_weight: 60
langflow_tasks_max: 512
langflow_systemd_version: 257
langflow_restart_sec: 3
langflow_start_timeout: 420
# A start fails immediately while the database or the queue is unavailable.
langflow_start_tries: 4
# Seconds that a stopping process waits for its requests and executing runs.
langflow_graceful_timeout: "{{ langflow_run_timeout_seconds }}"
# Seconds that the pre-start check waits for the database, queue and file storage before systemd retries.
langflow_dependency_timeout: 60
langflow_ready_timeout: 300
# Units that LangFlow is ordered after.
langflow_after_units:
  - backend-proxy.service
langflow_no_log: true
# RSA private key (PEM) that signs tokens with RS256; "" = HS256 with langflow_secret_key.
langflow_token_private_key: ""
langflow_sso_environment: {}
langflow_keep_stopped: false
# Whether the node receives traffic again after a drained restart.
langflow_turn_over: false
langflow_external_database: {}
