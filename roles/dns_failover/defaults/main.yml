---
# Required, with no default: dns_failover_name, dns_failover_sites, dns_failover_servers, dns_failover_address.

dns_failover_mode: powerdns
dns_failover_ttl: 15
dns_failover_near: []
dns_failover_rfc2136_server: ""
dns_failover_rfc2136_port: 53
dns_failover_rfc2136_key_name: langflow-ha
dns_failover_rfc2136_algorithm: hmac-sha256
dns_failover_rfc2136_secret_key: ""
dns_failover_no_log: true
