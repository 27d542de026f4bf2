---
verify_active_file: ""
verify_balancers: []
verify_nodes: []
verify_ca_file: /etc/ssl/certs/ca-certificates.crt
verify_tenant_hosts: []
verify_kit_password: ""
verify_account_nodes: []
verify_admin: /usr/local/lib/langflow-ha/langflow-admin
verify_superuser: admin
verify_retries: 20
verify_delay_seconds: 3
verify_providers_record: ""
verify_no_log: true
