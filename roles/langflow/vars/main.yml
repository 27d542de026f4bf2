---
__langflow_lock_name: "requirements-{{ langflow_version }}-{{ langflow_python_tag }}"
__langflow_site_lock: "{{ langflow_lock_directory }}/{{ __langflow_lock_name }}"
# The site's lock wins, so that a later kit does not change what the site runs.
__langflow_stock_lock: >-
  {{ __langflow_site_lock ~ '-stock.txt' if (__langflow_site_lock ~ '-stock.txt') is file
     else role_path ~ '/files/' ~ __langflow_lock_name ~ '.txt' }}
__langflow_lock: "{{ __langflow_site_lock ~ '.txt' if langflow_extra_requirements else __langflow_stock_lock }}"
__langflow_lock_sha256: "{{ lookup('ansible.builtin.file', __langflow_lock, rstrip=false) | hash('sha256') }}"
__langflow_release: "{{ langflow_version }}-{{ __langflow_lock_sha256[:12] }}"
__langflow_bundle: >-
  {{ langflow_bundle or langflow_bundle_directory ~ '/langflow-' ~ __langflow_release ~ '-' ~ langflow_python_tag ~ '-x86_64.tar' }}
__langflow_releases_dir: /opt/langflow/releases
__langflow_release_dir: "{{ __langflow_releases_dir }}/{{ __langflow_release }}"
# A LangFlow that is still starting has already read the old settings.
# With a default: Ansible evaluates `loop` for skipped tasks too.
__langflow_running: "{{ __langflow_status.stdout | default('') is search('Active: (active|activating|reloading)') }}"
__langflow_standby: "{{ __langflow_marker.stat.exists | default(false) }}"
__langflow_kept_files:
  - {dest: /etc/langflow/langflow.env, mode: "0600"}
  - {dest: /etc/systemd/system/langflow.service, mode: "0644"}
__langflow_lib: /usr/local/lib/langflow-ha
__langflow_home: "{{ '/var/lib/langflow-tenants/' ~ langflow_instance if langflow_instance else '/var/lib/langflow' }}"
__langflow_user: "{{ 'tenant-' ~ langflow_instance if langflow_instance else 'langflow' }}"
__langflow_env_file: "/etc/langflow/{{ 'tenants/' ~ langflow_instance if langflow_instance else 'langflow' }}.env"
__langflow_provided_file: "{{ __langflow_env_file | splitext | first }}.provided"
__langflow_key_in_use: "{{ langflow_extra_environment.LANGFLOW_SECRET_KEY | default(langflow_secret_key) }}"
__langflow_turn_file: /etc/langflow/out-of-traffic
__langflow_name_servers: "{{ (ansible_facts['dns'] | default({})).nameservers | default([]) }}"
__langflow_denied: "{{ langflow_denied_addresses | as_list | reject('in', __langflow_name_servers) | list }}"
__langflow_database: >-
  {{ {'host': langflow_database_host, 'port': langflow_database_pooler_port | int or langflow_database_port,
      'name': langflow_database_name, 'vector_name': langflow_vector_database_name,
      'user': langflow_database_user, 'password': langflow_database_password,
      'sslmode': langflow_database_sslmode, 'ca_file': langflow_ca_file} | combine(langflow_external_database) }}
__langflow_database_timeouts: >-
  connect_timeout={{ langflow_database_connect_timeout
  }}&keepalives=1&keepalives_idle=10&keepalives_interval=5&keepalives_count=3&tcp_user_timeout=15000
__langflow_valkey_authority: >-
  {{ langflow_valkey_user }}:{{ langflow_valkey_password | urlencode | replace('/', '%2F') }}@{{ langflow_valkey_host }}:{{ langflow_valkey_port }}

__langflow_components_path: "/opt/langflow/components/{{ (__langflow_components_here.stdout | default(''))[:12] }}"

# Settings common to all configurations. Source: LangFlow's settings groups (lfx/services/settings).
__langflow_environment_common:
  LANGFLOW_DEPLOYMENT_PROFILE: "{{ 'dev' if langflow_storage == 'nfs' else 'prod' }}"
  LANGFLOW_CONFIG_DIR: "{{ langflow_shared_directory if langflow_storage == 'nfs' else __langflow_home ~ '/config' }}"
  LANGFLOW_CACHE_DIR: "{{ __langflow_home }}/cache"
  # SQLite files with a write-ahead log: they must be on local disk and outlive a restart.
  LANGFLOW_TELEMETRY_WRITER_OUTBOX_DIR: "{{ __langflow_home }}/outbox"
  TMPDIR: "{{ __langflow_home }}/tmp"
  HOME: "{{ __langflow_home }}"
  LANGFLOW_HOST: "{{ langflow_address }}"
  LANGFLOW_PORT: "{{ langflow_port }}"
  LANGFLOW_WORKERS: "{{ langflow_workers }}"
  LANGFLOW_HA_BLOCKED_SECONDS: "{{ langflow_worker_timeout | int }}"
  LANGFLOW_HA_COMPONENT_CPU_SECONDS: "{{ langflow_component_cpu_seconds | int }}"
  LANGFLOW_HA_RUN_CPU_SECONDS: "{{ langflow_run_cpu_seconds | int }}"
  LANGFLOW_HA_RUN_MEMORY_MEGABYTES: "{{ langflow_run_memory_megabytes | int }}"
  # The health agent watches the memory of the default instance only.
  LANGFLOW_HA_MEMORY_MARKER: "{{ '' if langflow_instance else '/run/langflow-ha/langflow-memory-high' }}"
  LANGFLOW_HA_ISOLATED_WORKERS: "{{ langflow_isolated_workers | int }}"
  LANGFLOW_HA_REPEAT_POLICY: "{{ langflow_repeat_policy }}"
  LANGFLOW_WORKFLOW_EXECUTION_TIMEOUT: "{{ langflow_run_timeout_seconds }}"
  # LangFlow's default of 180 s leaves the rest of the flow two minutes.
  LANGFLOW_MCP_TOOL_EXECUTION_TIMEOUT: "{{ [180, langflow_run_timeout_seconds | int - 120] | max }}"
  LANGFLOW_HA_STOP_TIMEOUT: "{{ langflow_graceful_timeout }}"
  # After waiting for its runs, a worker needs time to shut down its services.
  GUNICORN_CMD_ARGS: "--graceful-timeout={{ langflow_graceful_timeout | int + 15 }}"
  # Otherwise a browser with more than 8 KiB of cookies cannot open a WebSocket. The balancer limits the headers.
  WEBSOCKETS_MAX_LINE_LENGTH: "65536"
  # Otherwise progress and preflight reach the journal only when the buffer is full.
  PYTHONUNBUFFERED: "1"
  LANGFLOW_MAX_FILE_SIZE_UPLOAD: "{{ langflow_max_upload_megabytes }}"
  # LangFlow has no value for "all", and its editor shows this number.
  LANGFLOW_MAX_FLOW_VERSION_ENTRIES_PER_FLOW: "{{ langflow_max_flow_versions | int or 1000000 }}"
  LANGFLOW_OPEN_BROWSER: "false"
  LANGFLOW_LOG_ENV: container
  LANGFLOW_LOG_LEVEL: "{{ langflow_log_level }}"
  # Otherwise each request of a flow gets a line.
  LANGFLOW_LOG_LEVELS: httpx=WARNING,httpx2=WARNING
  LANGFLOW_SERVICE_NAME: langflow
  LANGFLOW_PROMETHEUS_ENABLED: "true"
  LANGFLOW_PROMETHEUS_PORT: "{{ langflow_metrics_port }}"
  # Health checks would be most of the requests in LangFlow's HTTP metrics and traces.
  OTEL_PYTHON_FASTAPI_EXCLUDED_URLS: "/health(_check)?$"
  # On by default, and costs CPU time for each SQL statement even when no trace is sent.
  LANGFLOW_OTEL_DB_SPANS: "{{ langflow_trace_database | bool | lower }}"
  DO_NOT_TRACK: "true"
  LANGFLOW_DO_NOT_TRACK: "true"
  LANGFLOW_MODELS_DEV_REFRESH: "false"
  # Otherwise LiteLLM downloads a price list at every start.
  LITELLM_LOCAL_MODEL_COST_MAP: "True"
  LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS: "True"
  # Telemetry of libraries that ignore DO_NOT_TRACK: Opik's error reports, and Chroma (LangFlow 1.12).
  OPIK_SENTRY_ENABLE: "false"
  ANONYMIZED_TELEMETRY: "false"
  # Holds sitecustomize.py, which loads the patches.
  PYTHONPATH: "{{ __langflow_lib }}/startup"
  # database
  LANGFLOW_DATABASE_URL: >-
    {{ __langflow_database | database_url('name', __langflow_database_timeouts,
                                          fallback_application_name='langflow-' ~ langflow_node_name) }}
  LANGFLOW_HA_DATABASE_WAIT_SECONDS: "{{ [15, langflow_database_connect_timeout | int - 5] | max }}"
  LANGFLOW_DATABASE_CONNECTION_RETRY: "true"
  LANGFLOW_MIGRATION_LOCK_NAMESPACE: lfha
  # Replaces all of LangFlow's defaults, so pool_pre_ping (needed to survive a failover) is repeated here.
  # With pool_use_lifo, only the connections that are needed open again after a failover.
  # Without hide_parameters, the log of a failed statement would have users' requests.
  LANGFLOW_DB_CONNECTION_SETTINGS: >-
    {{ {'pool_size': langflow_database_pool_size | int, 'max_overflow': langflow_database_max_overflow | int,
        'pool_timeout': langflow_database_pool_timeout | int, 'pool_pre_ping': true, 'pool_recycle': 600, 'echo': false,
        'pool_use_lifo': true, 'hide_parameters': true} | to_json }}
  PGVECTOR_CONNECTION_STRING: >-
    {{ __langflow_database | database_url('vector_name', __langflow_database_timeouts,
                                          fallback_application_name='langflow-' ~ langflow_node_name) }}
  # secrets and accounts
  LANGFLOW_SECRET_KEY: "{{ langflow_secret_key }}"
  LANGFLOW_CACHE_SIGNING_KEY: "{{ langflow_cache_signing_key }}"
  LANGFLOW_AUTO_LOGIN: "false"
  LANGFLOW_SUPERUSER: "{{ langflow_superuser }}"
  LANGFLOW_SUPERUSER_PASSWORD: "{{ langflow_superuser_password }}"
  LANGFLOW_ENABLE_SIGNUP: "false"
  LANGFLOW_NEW_USER_IS_ACTIVE: "false"
  LANGFLOW_ENABLE_SUPERUSER_CLI: "false"
  LANGFLOW_CORS_ORIGINS: "{{ langflow_public_url }}"
  LANGFLOW_ACCESS_SECURE: "true"
  LANGFLOW_REFRESH_SECURE: "true"
  LANGFLOW_MCP_BASE_URL: "{{ langflow_public_url }}"
  LANGFLOW_RATE_LIMIT_TRUST_PROXY: "true"
  LANGFLOW_RATE_LIMIT_PER_MINUTE: "{{ langflow_logins_per_minute }}"
  # A lease in the database selects the one node that starts the process.
  LANGFLOW_LISTENERS_MODE: "{{ 'subprocess' if langflow_listeners_enabled | bool else 'off' }}"
  # With the cache in Valkey, a Valkey outage would fail the health check on every node.
  LANGFLOW_CACHE_TYPE: async
  LANGFLOW_JOB_QUEUE_TYPE: "{{ langflow_job_queue }}"
  LANGFLOW_BACKGROUND_LEASE_TTL_S: "{{ langflow_background_lease_ttl }}"
  LANGFLOW_BACKGROUND_HEARTBEAT_INTERVAL_S: "{{ langflow_background_heartbeat_interval }}"
  LANGFLOW_BACKGROUND_WATCHDOG_INTERVAL_S: "{{ langflow_background_watchdog_interval }}"
  LANGFLOW_BACKGROUND_RETENTION_DAYS: "{{ langflow_background_retention_days }}"
  LANGFLOW_BACKGROUND_MAX_CONCURRENCY: "{{ langflow_background_concurrency | int }}"
  LANGFLOW_HA_WEBHOOK_CONCURRENCY: "{{ langflow_webhook_concurrency | int }}"
  LANGFLOW_HA_WEBHOOK_BACKLOG: "{{ langflow_webhook_backlog | int }}"
  LANGFLOW_HA_WEBHOOK_MAX_MEGABYTES: "{{ langflow_webhook_max_megabytes | int }}"
  LANGFLOW_HA_BACKGROUND_BACKLOG: "{{ langflow_background_backlog | int }}"
  LANGFLOW_HA_TENANT: "{{ langflow_instance }}"
  # Tenants have no pools.
  LANGFLOW_HA_POOL: "{{ '' if langflow_instance else langflow_pool }}"
  LANGFLOW_HA_TAKES_OVER_POOLS: "{{ '' if langflow_instance else langflow_takes_over_pools | as_list | join(',') }}"
  # security
  LANGFLOW_ALLOW_CUSTOM_COMPONENTS: "{{ 'false' if langflow_custom_components == 'forbidden' else 'true' }}"
  LANGFLOW_CUSTOM_COMPONENT_ADMIN_ONLY: "{{ 'false' if langflow_custom_components == 'all' else 'true' }}"
  LANGFLOW_BLOCK_CODE_INTERPRETER_COMPONENTS: "{{ 'false' if langflow_code_interpreters | bool else 'true' }}"
  LANGFLOW_HA_SHARING: "{{ langflow_sharing | bool | lower }}"
  LANGFLOW_AGENTIC_EXPERIENCE: "false"
  # The editor has no page for LangFlow's component store, but any request to /api/v1/store/ would make the node call it.
  LANGFLOW_STORE_URL: ""
  LANGFLOW_SSRF_PROTECTION_ENABLED: "true"
  LANGFLOW_SSRF_ALLOWED_HOSTS: "{{ (langflow_ssrf_allowed_hosts | as_list + langflow_sandbox_hosts) | join(',') }}"
  LANGFLOW_CONNECTOR_SSRF_VALIDATION_ENABLED: "true"
  # The backend proxy listens on loopback, and flows must not reach the backends through it.
  LANGFLOW_CONNECTOR_SSRF_ALLOW_LOOPBACK: "false"
  LANGFLOW_KB_ALLOWED_HOSTS: "{{ langflow_kb_allowed_hosts | as_list | join(',') }}"
  LANGFLOW_PROVIDER_CREDENTIAL_ALLOWED_HOSTS: "{{ langflow_provider_credential_allowed_hosts | as_list | join(',') }}"
  LANGFLOW_RESTRICT_LOCAL_FILE_ACCESS: "true"
  LANGFLOW_TWEAKS_POLICY: declared
  LANGFLOW_WEBHOOK_AUTH_ENABLE: "true"
  # Otherwise LangFlow copies AWS_* and others from its environment into users' variables.
  LANGFLOW_STORE_ENVIRONMENT_VARIABLES: "false"
  LANGFLOW_FALLBACK_TO_ENV_VAR: "false"
  LANGFLOW_DISABLE_TRACK_APIKEY_USAGE: "true"
  LANGFLOW_AUDIT_ENABLED: "true"
  LANGFLOW_SKIP_MCP_AUTO_INIT: "true"
  LANGFLOW_ADD_PROJECTS_TO_MCP_SERVERS: "false"
  LANGFLOW_MCP_COMPOSER_ENABLED: "false"
  LANGFLOW_MCP_SERVERS_LOCKED: "{{ langflow_mcp_servers_locked | bool | lower }}"
  LANGFLOW_MCP_SSE_ENABLED: "{{ langflow_mcp_sse_enabled | bool | lower }}"
  LANGFLOW_MCP_SERVER_INTERPRETER_HARDENING: "true"
  LANGFLOW_MCP_SERVER_DOCKER_HARDENING: "true"
  LANGFLOW_MCP_SERVER_ALLOWED_PACKAGES: "{{ langflow_mcp_allowed_packages | as_list | join(',') }}"
  LANGFLOW_MCP_SERVER_ENV_ALLOWLIST: "{{ langflow_mcp_allowed_variables | as_list | join(',') }}"
  # One trust store for every client library: the system's, with the site's CA in it.
  SSL_CERT_FILE: "{{ langflow_ca_bundle }}"
  REQUESTS_CA_BUNDLE: "{{ langflow_ca_bundle }}"

# In session mode, an idle connection of LangFlow's would occupy one of PgBouncer's.
__langflow_environment_pooler:
  LANGFLOW_DB_CONNECTION_SETTINGS: "{{ {'poolclass': 'NullPool', 'echo': false, 'hide_parameters': true} | to_json }}"
  # For the patch side_pools: PgBouncer's pool for knowledge base locks.
  LANGFLOW_HA_LOCK_POOL: "{{ langflow_database_name }}_locks"
  # The run queue's connections bypass PgBouncer.
  LANGFLOW_HA_DIRECT_PORT: "{{ langflow_database_port }}"

__langflow_environment_redis:
  # No socket_timeout here: the queue's blocking reads would log an error every few seconds.
  LANGFLOW_REDIS_QUEUE_URL: >-
    redis://{{ __langflow_valkey_authority }}/1?socket_connect_timeout=2&socket_keepalive=true&health_check_interval=15
  LANGFLOW_REDIS_QUEUE_TTL: "{{ langflow_queue_ttl }}"
  LANGFLOW_RATE_LIMIT_STORAGE_URI: >-
    redis://{{ __langflow_valkey_authority }}/2?socket_timeout={{ langflow_rate_limit_timeout }}&socket_connect_timeout={{ langflow_rate_limit_timeout }}

__langflow_environment_s3:
  LANGFLOW_STORAGE_TYPE: s3
  LANGFLOW_OBJECT_STORAGE_BUCKET_NAME: "{{ langflow_s3_bucket }}"
  LANGFLOW_OBJECT_STORAGE_PREFIX: "{{ langflow_s3_prefix }}"
  # Unless they are shared, the endpoint and the keys below are renamed: see __langflow_hidden_names.
  LANGFLOW_HA_SHARE_STORAGE_KEYS: "{{ langflow_share_storage_keys | bool | lower }}"
  LANGFLOW_HA_FLOWS_S3_ENDPOINT: "{{ langflow_flows_s3_endpoint }}"
  AWS_ENDPOINT_URL_S3: "{{ langflow_s3_endpoint }}"
  AWS_ACCESS_KEY_ID: "{{ langflow_s3_access_key }}"
  AWS_SECRET_ACCESS_KEY: "{{ langflow_s3_secret_key }}"
  AWS_DEFAULT_REGION: "{{ langflow_s3_region }}"
  AWS_CA_BUNDLE: "{{ langflow_ca_bundle }}"
  AWS_EC2_METADATA_DISABLED: "true"
  # S3 implementations other than Amazon's differ in which upload checksums they support.
  AWS_REQUEST_CHECKSUM_CALCULATION: when_required
  AWS_RESPONSE_CHECKSUM_VALIDATION: when_required

__langflow_environment_nfs:
  LANGFLOW_STORAGE_TYPE: local
  # The dev profile allows knowledge bases in node-local files. Without a directory, LangFlow refuses to create them.
  LANGFLOW_KNOWLEDGE_BASES_DIR: ""
  LANGFLOW_FS_TOOL_BASE_DIR: "{{ langflow_shared_directory }}/fs_sandbox"
  # Directory still reads only the user's and the flow's own folders.
  LANGFLOW_DIRECTORY_COMPONENT_ALLOWED_ROOTS: "{{ langflow_shared_directory }}"
  AWS_ENDPOINT_URL_S3: "{{ langflow_flows_s3_endpoint }}"

__langflow_no_proxy: >-
  {{ ['localhost', '127.0.0.1', '::1', langflow_address, langflow_cluster_addresses,
      langflow_public_url | urlsplit('hostname') if langflow_instance else '',
      [] if langflow_sandbox_proxy else __langflow_direct_hosts]
     | flatten | select | unique | join(',') }}
__langflow_direct_hosts: "{{ [langflow_no_proxy_hosts, langflow_s3_endpoint | urlsplit('hostname') if langflow_storage == 's3' else ''] }}"
__langflow_proxy: "{{ langflow_sandbox_proxy or langflow_proxy_relay or langflow_proxy_url }}"
# Libraries differ in which spelling they read.
__langflow_environment_proxy:
  HTTP_PROXY: "{{ __langflow_proxy }}"
  HTTPS_PROXY: "{{ __langflow_proxy }}"
  NO_PROXY: "{{ __langflow_no_proxy }}"
  http_proxy: "{{ __langflow_proxy }}"
  https_proxy: "{{ __langflow_proxy }}"
  no_proxy: "{{ __langflow_no_proxy }}"
  # For the patch outbound_proxy.
  LANGFLOW_HA_PROXY_URL: "{{ __langflow_proxy }}"

# Traces only: other signals stay off without their own endpoint, and exported logs would contain user input. Sources:
# lfx/observability.py, and the OpenTelemetry SDK for the samplers.
__langflow_environment_traces:
  OTEL_SERVICE_NAME: langflow
  OTEL_RESOURCE_ATTRIBUTES: "service.instance.id={{ langflow_node_name }}"
  # With the always_off sampler this endpoint need not exist: nothing is sent, but log lines carry the trace ID.
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "{{ langflow_trace_endpoint or 'http://127.0.0.1:4318/v1/traces' }}"
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: http/protobuf
  # The collector is local. This limits how long an unresponsive collector can delay a stop.
  OTEL_EXPORTER_OTLP_TRACES_TIMEOUT: "2"
  # Requests follow the balancer's sampling decision. The ratio applies to traces that LangFlow starts itself.
  OTEL_TRACES_SAMPLER: "{{ 'parentbased_traceidratio' if langflow_trace_endpoint else 'always_off' }}"
  OTEL_TRACES_SAMPLER_ARG: "{{ langflow_trace_sample_ratio }}"

# LangFlow derives the public key. Without a given key, each node would generate its own.
__langflow_environment_tokens:
  LANGFLOW_ALGORITHM: RS256
  LANGFLOW_PRIVATE_KEY: "{{ langflow_token_private_key }}"

# For the patches site_variables, site_keys, site_ports and site_mcp_servers.
__langflow_provided:
  file: "{{ __langflow_provided_file }}"
  mcp_servers: "{{ langflow_mcp_servers }}"

__langflow_environment: >-
  {{ __langflow_environment_common
     | combine(__langflow_environment_pooler if langflow_database_pooler_port | int else {})
     | combine(__langflow_environment_redis if langflow_job_queue == 'redis' else {})
     | combine(__langflow_environment_s3 if langflow_storage == 's3' else __langflow_environment_nfs)
     | combine({'LANGFLOW_COMPONENTS_PATH': __langflow_components_path} if langflow_components_directory else {})
     | combine(__langflow_environment_tokens if langflow_token_private_key else {})
     | combine({} if langflow_dispatches_triggers | bool else {'LANGFLOW_TRIGGER_DISPATCHER_ENABLED': 'false'})
     | combine(__langflow_environment_traces if langflow_trace_ids or langflow_trace_endpoint else {})
     | combine(__langflow_environment_proxy if __langflow_proxy else {})
     | combine({'LANGFLOW_BACKGROUND_JOB_TIMEOUT': langflow_background_timeout_seconds} if langflow_background_timeout_seconds | int else {})
     | combine({'LANGFLOW_HA_V1_TIMEOUT': langflow_v1_timeout_seconds | int} if langflow_v1_timeout_seconds | int else {})
     | combine({'LANGFLOW_HA_PROVIDED': __langflow_provided | to_json})
     | combine(langflow_sso_environment)
     | combine(langflow_extra_environment) }}

# Written with the prefix LANGFLOW_HA_STORAGE_, so that no flow's AWS client finds them, with or without the patch
# private_storage_keys. This includes values from langflow_extra_environment.
__langflow_hidden_names: [AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_ENDPOINT_URL_S3]
