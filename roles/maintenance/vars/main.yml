---
# In YAML, on and off are booleans; on the command line they are strings.
__maintenance_state: "{{ {'True': 'on', 'False': 'off'}[maintenance_state | string] | default(maintenance_state) }}"
__maintenance_is_out: >-
  {{ maintenance_status.nodes | selectattr('name', 'eq', maintenance_node) | map(attribute='traffic') | select('search', 'DRAIN|MAINT')
     | list | length > 0 }}
__maintenance_has_files: >-
  {{ 'nfs_server' in maintenance_status.nodes | selectattr('name', 'eq', maintenance_node) | map(attribute='groups') | flatten }}
__maintenance_duties: >-
  {{ {'traffic': maintenance_status.nodes | selectattr('traffic', 'eq', 'UP') | map(attribute='name') | list,
      'the virtual IP': maintenance_status.summary.vip_owners,
      'the primary': maintenance_status.summary.postgresql_primaries,
      'the standby leader': maintenance_status.summary.standby_leaders | default([]),
      'the Valkey master': maintenance_status.summary.valkey_masters}
     | dict2items | selectattr('value', 'contains', maintenance_node) | map(attribute='key') | list }}
