---
# Sorted, so that the inventories of both sites give the same files.
__dns_failover_sites: "{{ dns_failover_sites | sort(attribute='name') }}"
__dns_failover_servers: "{{ dns_failover_servers | unique | sort(attribute='name') }}"
__dns_failover_zone: "{{ dns_failover_name | lower | trim('.') }}"
__dns_failover_networks: "{{ dns_failover_near | map(attribute='networks') | flatten }}"
__dns_failover_domain: '^[\w-]{1,63}(\.[\w-]{1,63})*\.?\Z'
__dns_failover_update: [/usr/local/bin/langflow-ha-node, dns-update, /etc/langflow-ha-dns/update.json]
# The last file shows that the mode is installed.
__dns_failover_modes:
  - mode: powerdns
    unit: pdns.service
    files: [/etc/systemd/system/pdns.service.d/langflow-ha.conf]
  - mode: rfc2136
    unit: langflow-ha-dns.timer
    files: [/etc/langflow-ha-dns, /etc/systemd/system/langflow-ha-dns.service, /etc/systemd/system/langflow-ha-dns.timer]
