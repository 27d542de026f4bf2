---
# Health-checked DNS for two sites (playbooks/dns.yml).
dns_failover_name: "{{ __public_name }}"
dns_failover_address: "{{ __address }}"
dns_failover_sites: >-
  {{ [{'name': __site_name, 'addresses': __vip_addresses}]
     + ([{'name': __peer.name, 'addresses': __peer.vip_addresses}] if __paired else []) }}
dns_failover_servers: "{{ groups['dns'] | default([]) | cluster_members(hostvars) + (__peer.members.dns if __paired else []) }}"
