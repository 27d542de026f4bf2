---
# --- What to run -------------------------------------------------------------
langflow_version: 1.13.0
# Packages to install with it, and the directory on the controller where `langflow-ha bundle lock` has locked them.
langflow_extra_requirements: []
langflow_lock_directory: ""
# Directory on the controller where `langflow-ha bundle build` puts the wheel bundles.
langflow_bundle_directory: .artefacts
# A bundle of its own; empty takes the one of this version, lock and interpreter in that directory.
langflow_bundle: ""
# SHA-256 of that file; empty reads it from `<langflow_bundle>.sha256` beside it.
langflow_bundle_sha256: ""
# Old releases that stay on the node for a rollback, the current one not counted.
langflow_keep_releases: 2
langflow_state: started

# --- Who this node is --------------------------------------------------------
langflow_node_name: "{{ inventory_hostname }}"
# Number of the user and of the group; 0 lets the distribution choose.
langflow_user_id: 0
langflow_port: 7860
langflow_metrics_port: 9190

# --- Users and their browsers ------------------------------------------------
langflow_superuser: admin
# What the password was, while it is being changed.
langflow_superuser_former_password: ""
langflow_log_level: info

# --- Traces ------------------------------------------------------------------
# Where spans go by OTLP over HTTP, the whole URL: http://127.0.0.1:4318/v1/traces. Empty: nothing is sent.
langflow_trace_endpoint: ""
# Of runs that no request began, 0 to 1; of requests the balancer decides.
langflow_trace_sample_ratio: 0.01
# A span for each statement too, some fifty per run.
langflow_trace_database: false
# Whether log lines carry the trace id of their request; with an endpoint they always do.
langflow_trace_ids: false

# --- Database, through the local backend proxy -------------------------------
langflow_database_host: 127.0.0.1
langflow_database_port: 5432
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
langflow_valkey_password: ""
# Seconds; the rate limiter is synchronous: while it waits, the whole worker waits.
langflow_rate_limit_timeout: 1
langflow_queue_ttl: 900
# Leases of background runs. A dead node's run under execution is failed at most lease + watchdog (15 s) after the node's
# end. A living one survives lease - heartbeat (12 s) without a database: its last heartbeat may be as old as one
# interval when the outage begins, and the next one waits in the local proxy for the new primary. LangFlow compares the clocks of two nodes
# there, so what they differ by is lost. A flow that blocks its LangFlow for longer fails too. LangFlow's own are 45, 15, 15.
langflow_background_lease_ttl: 14
langflow_background_heartbeat_interval: 2
langflow_background_watchdog_interval: 1
langflow_background_retention_days: 30

# --- Files -------------------------------------------------------------------
langflow_storage: s3
langflow_max_upload_megabytes: 256
langflow_s3_endpoint: https://127.0.0.1:9000
langflow_s3_region: us-east-1
langflow_s3_bucket: langflow
langflow_s3_prefix: files
langflow_s3_access_key: ""
langflow_s3_secret_key: ""
# For `langflow_storage: nfs`: a directory that exists only while the share is mounted.
langflow_shared_directory: ""

# --- Security ----------------------------------------------------------------
# Who may bring Python of their own: all, admin_only or forbidden.
langflow_custom_components: admin_only
# Directory on the controller with components of your own, as <category>/<file>.py; the same on every node. Empty: none.
langflow_components_directory: ""
# Private hosts that flows may reach (an in-house model server, for example).
langflow_ssrf_allowed_hosts: []
langflow_kb_allowed_hosts: []
langflow_provider_credential_allowed_hosts: []
# What no code in a flow may talk to. These are the clouds' metadata services, with the machine's credentials.
langflow_denied_addresses: [169.254.169.254, "fd00:ec2::254", "fd20:ce::254"]
# Added last; wins over everything above. Values are strings.
langflow_extra_environment: {}

# --- Process -----------------------------------------------------------------
langflow_workers: 1
langflow_worker_timeout: 300
langflow_memory_max: 4G
langflow_memory_high: 3G
langflow_cpu_quota: ""
langflow_cpu_weight: 60
langflow_tasks_max: 512
langflow_restart_sec: 3
langflow_start_timeout: 420
# A start fails at once while the database or the queue is away.
langflow_start_tries: 4
# Seconds that running work may take to finish after a stop was asked for.
langflow_graceful_timeout: 300
# Seconds the start guard waits for database, queue and store before systemd tries again.
langflow_dependency_timeout: 60
langflow_ready_timeout: 300
# Units that LangFlow is ordered after.
langflow_after_units:
  - backend-proxy.service
langflow_no_log: true
langflow_keep_stopped: false
# Whether it has its traffic back after a restart out of it.
langflow_turn_over: false
