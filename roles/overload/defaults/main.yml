---
# The operator's settings are documented with the site variables, under the same names.
overload_enabled: false
overload_url: ""
overload_token: ""
overload_user: root
overload_vault_password_file: ""
overload_cooldown_minutes: 60
overload_groups: [cluster, langflow]

overload_listen_address: "0.0.0.0"
overload_spares: []
overload_pools: []
overload_environment: {}
overload_directory: /etc/langflow-ha-overload
overload_no_log: true
