---
tls_directory: /etc/langflow-ha/tls
tls_group: langflow-ha-tls
tls_subject_alt_names: []
tls_validity_days: 397
tls_renew_before_days: "{{ tls_validity_days | int // 2 }}"
tls_edge_enabled: false
tls_edge_certificate_file: ""
tls_edge_private_key_file: ""
tls_edge_password: ""
tls_renewal_marks: []
tls_address: ""
tls_shown_at: []
tls_shown_within_seconds: 120
tls_no_log: true
tls_tenants: []
tls_removed_tenants: []
