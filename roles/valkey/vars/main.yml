---
__valkey_name: "{{ valkey_flavour }}"
__valkey_packages: ["{{ __valkey_name }}-server", "{{ __valkey_name }}-sentinel", "{{ __valkey_name }}-tools"]
__valkey_user: "{{ __valkey_name }}"
__valkey_server_unit: "{{ __valkey_name }}-server.service"
__valkey_sentinel_unit: "{{ __valkey_name }}-sentinel.service"
__valkey_server_bin: "/usr/bin/{{ __valkey_name }}-server"
__valkey_sentinel_bin: "/usr/bin/{{ __valkey_name }}-sentinel"
__valkey_cli: "/usr/bin/{{ __valkey_name }}-cli"
__valkey_config_dir: "/etc/{{ __valkey_name }}"
__valkey_state_dir: "/var/lib/{{ __valkey_name }}"

# Written by the role. The daemon reads these at startup after its own file, so they take precedence.
__valkey_start_file: "{{ __valkey_config_dir }}/langflow-ha-start.conf"
__valkey_live_file: "{{ __valkey_config_dir }}/langflow-ha-live.conf"
# Created once by the role, then rewritten by the server and Sentinel.
__valkey_runtime_file: "{{ __valkey_state_dir }}/langflow-ha-runtime.conf"
__valkey_sentinel_file: "{{ __valkey_state_dir }}/langflow-ha-sentinel.conf"

__valkey_switchover: /usr/local/sbin/valkey-switchover

# A task's environment would appear on the shell's command line, so the CLI wrapper reads the password from a file.
__valkey_starter: /usr/local/lib/langflow-ha/valkey-ask
__valkey_password_file: "{{ __valkey_config_dir }}/langflow-ha.password"
__valkey_former_file: "{{ __valkey_config_dir }}/langflow-ha.former-password"
# A powered-off member drops packets, and the CLI has no connect timeout of its own.
__valkey_ask: "timeout 3 {{ __valkey_starter }} {{ __valkey_password_file }} --tls --cacert {{ valkey_tls_directory }}/ca.crt"
# On a busy node, the CLI alone can take longer than that. Most local commands are not retried.
__valkey_ask_here: "timeout 15 {{ __valkey_starter }} {{ __valkey_password_file }}"
__valkey_local: "{{ __valkey_ask_here }} -h {{ valkey_address }} -p {{ valkey_port }}"
__valkey_local_sentinel: "{{ __valkey_ask_here }} -h {{ valkey_address }} -p {{ valkey_sentinel_port }}"

# Based on the result that role.yml registers.
__valkey_is_master: "{{ __valkey_role.stdout_lines | default([]) | first | default('') == 'master' }}"

__valkey_here: {server: "{{ __valkey_local }}", sentinel: "{{ __valkey_local_sentinel }}"}
__valkey_formerly_here: >-
  {{ dict(__valkey_here.keys() | zip(__valkey_here.values() | map('replace', __valkey_password_file ~ ' ', __valkey_former_file ~ ' '))) }}

# The server has no syntax check. Without a port, it parses its file, reports that it cannot listen and exits. An invalid file makes it exit earlier,
# with the faulty line on stderr.
__valkey_validate: >-
  sh -c 'timeout 5 {{ __valkey_server_bin }} %s --port 0 --tls-port 0 --dir /tmp | grep -q "Configured to not listen anywhere"'

__valkey_quorum: "{{ ((valkey_members | length) // 2 + 1) | string }}"

# A copy, because the daemons' user cannot read the node's key, and a new group would need a restart.
__valkey_key_file: "{{ __valkey_config_dir }}/langflow-ha.key"
# Clients log in with the password.
__valkey_tls:
  tls-cert-file: "{{ valkey_tls_directory }}/node.crt"
  tls-key-file: "{{ __valkey_key_file }}"
  tls-ca-cert-file: "{{ valkey_tls_directory }}/ca.crt"
  tls-auth-clients: "no"
__valkey_tls_lines: "{{ __valkey_tls.items() | map('join', ' ') | list }}"
__valkey_sentinel_tls_lines: "{{ __valkey_tls_lines + ['tls-port ' ~ valkey_sentinel_tls_port, 'tls-replication yes'] }}"

# Settings that a running server takes by CONFIG SET, as CONFIG GET prints them.
__valkey_live_settings:
  maxmemory: "{{ valkey_maxmemory | upper | human_to_bytes | string }}"
  maxmemory-policy: "{{ valkey_maxmemory_policy }}"
  min-replicas-to-write: "{{ valkey_min_replicas_to_write | string }}"
  min-replicas-max-lag: "{{ valkey_min_replicas_max_lag | string }}"
  appendonly: "yes"
  appendfsync: everysec
  save: ""
  # Start a full resync immediately, because writes may be refused until the replica has caught up.
  repl-diskless-sync-delay: "0"
  # Seconds until a peer that disappeared silently is detected.
  repl-timeout: "10"
  tcp-keepalive: "10"

# Settings that a running Sentinel takes by SENTINEL SET, as SENTINEL MASTER prints them.
__valkey_sentinel_settings:
  quorum: "{{ __valkey_quorum }}"
  down-after-milliseconds: "{{ valkey_sentinel_down_after_ms | string }}"
  failover-timeout: "{{ valkey_sentinel_failover_timeout_ms | string }}"

__valkey_client: langflow
__valkey_users_file: "{{ __valkey_config_dir }}/langflow-ha.users"
__valkey_client_passwords: "{{ [valkey_client_password, valkey_client_former_password] | select | list }}"
# Only the channels that cancel runs: Sentinels trust what is published on theirs.
__valkey_client_rules: >-
  reset on {{ __valkey_client_passwords | map('hash', 'sha256') | map('regex_replace', '^', '#') | join(' ') }}
  ~* &langflow:cancel:* +@all -@admin -@dangerous -function -script +script|load +script|exists
