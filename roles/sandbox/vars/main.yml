---
__sandbox_enabled: "{{ sandbox_mode != 'disabled' }}"
__sandbox_user: langflow-ha-egress
__sandbox_at: "{{ '@' ~ sandbox_instance if sandbox_instance else '' }}"
__sandbox_unit: langflow-ha-egress{{ __sandbox_at }}.service
__sandbox_confined_unit: langflow{{ __sandbox_at }}.service
__sandbox_confined_user: "{{ 'tenant-' ~ sandbox_instance if sandbox_instance else 'langflow' }}"
__sandbox_table: langflow_ha_sandbox{{ __sandbox_at | replace('@', '_') }}
# The role tenant restarts a tenant whose files have changed.
__sandbox_notify: "{{ [] if sandbox_instance else ['Apply the sandbox'] }}"
__sandbox_units: /etc/systemd/system
__sandbox_directory: /etc/langflow-ha/sandbox{{ __sandbox_at }}
__sandbox_rules_file: "{{ __sandbox_directory }}/rules.nft"
__sandbox_squid_file: "{{ __sandbox_directory }}/squid.conf"
__sandbox_drop_in: "{{ __sandbox_units }}/{{ __sandbox_confined_unit }}.d/langflow-ha-sandbox.conf"
__sandbox_flush_drop_in: "{{ __sandbox_units }}/nftables.service.d/langflow-ha-sandbox{{ __sandbox_at }}.conf"
# Exists only if the kit installed the package.
__sandbox_package_drop_in: "{{ __sandbox_units }}/squid.service.d/langflow-ha-sandbox.conf"
__sandbox_langflow_started: /run/systemd/units/invocation:{{ __sandbox_confined_unit }}

__sandbox_listed: "{{ sandbox_allow | as_list | map('egress_destination') | list }}"
__sandbox_addresses: "{{ __sandbox_listed | rejectattr('kind', 'eq', 'name') | list }}"
__sandbox_services: "{{ sandbox_web_services | map('egress_endpoint') | list }}"
