---
# --- a pair of sites (docs/sites.md). Without peer_inventory all of this is empty, and no other inventory is read. ---
__paired: "{{ true if peer_inventory | default('') else false }}"
__witness: "{{ (groups['witness'] | default([]) if __paired else []) | cluster_members(hostvars) }}"
# site.yml keeps the value as a fact: otherwise every task that uses it would load the other inventory.
__peer: "{{ __peer_of_inventory }}"
__peer_of_inventory: "{{ lookup('peer_site', __own_inventory, peer_inventory) if __paired else __no_peer }}"
# The implicit localhost has no inventory_dir.
__own_inventory: "{{ inventory_dir | default('', true) or hostvars[groups['cluster'] | first]['inventory_dir'] }}"
__no_peer:
  name: ""
  vip_addresses: []
  members: {cluster: [], balancer: [], langflow: [], etcd: [], postgresql: [], minio: [], nfs_server: [], dns: []}
  storage: ""
  s3: {endpoint: "", bucket: "", region: ""}
  tenant_buckets: {}
__dns_of_both_sites: "{{ (groups['dns'] | default([]) | cluster_members(hostvars) + __peer.members.dns) | unique if __paired else [] }}"
__powerdns: "{{ __paired and dns_failover_mode | default('powerdns') == 'powerdns' }}"
