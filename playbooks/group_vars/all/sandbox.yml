---
# --- the sandbox (docs/sandbox.md) ---
__sandbox_mode: "{{ sandbox_mode | default('disabled') }}"
__sandboxed: "{{ __sandbox_mode != 'disabled' }}"
__external_store: "{{ [langflow_s3_endpoint] if __storage == 's3' else [] }}"
sandbox_web_services: "{{ __external_store + __sso_web_services }}"
sandbox_local_services:
  # The backend proxy, the trace collector and the database of the backup's restore test.
  - {address: 127.0.0.1, ports: "{{ [5432, 6379, 9010, 4318, backup_scratch_port | default(5499)] + __pgbouncer_ports }}"}
  # LangFlow's unit waits for its own health check.
  - {address: "{{ __address }}", ports: [7860]}
sandbox_node_addresses: "{{ __members.cluster | map(attribute='address') | list }}"
sandbox_denied_addresses: >-
  {{ __vip_addresses + langflow_denied_addresses | default(['169.254.169.254', 'fd00:ec2::254', 'fd20:ce::254']) | as_list }}
sandbox_parent_proxy_url: "{{ langflow_proxy_url | default('') }}"
sandbox_no_parent_hosts: "{{ langflow_no_proxy_hosts | default([]) | as_list }}"

langflow_sandbox_proxy: "{{ 'http://127.0.0.1:' ~ sandbox_proxy_port | default(3129) if __sandboxed else '' }}"
# Without DNS, LangFlow's SSRF protection would refuse every name. Squid checks the resolved addresses instead.
langflow_sandbox_hosts: >-
  {{ sandbox_allow | default([]) | as_list | map('egress_destination') | map(attribute='host') | list if __sandbox_mode == 'enforce' else [] }}

# Derived from the administrator's password by a hash, so that both rotate together.
valkey_client_password: "{{ ('langflow:' ~ valkey_password) | hash('sha256') if __sandboxed else '' }}"
valkey_client_former_password: "{{ ('langflow:' ~ valkey_former_password) | hash('sha256') if __sandboxed and valkey_former_password else '' }}"
langflow_valkey_user: "{{ 'langflow' if __sandboxed else '' }}"
