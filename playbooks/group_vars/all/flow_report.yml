---
# The flow report and the tenants' part in an upgrade.
__play_members: "{{ ansible_play_hosts | default([inventory_hostname]) | map('member_name') | list }}"
# Work that a tenant needs once goes to its last node in the play, because its first node serves.
__tenants_assigned: >-
  {{ __tenants_here | map(attribute='name')
     | zip(__tenants_here | map(attribute='nodes') | map('select', 'in', __play_members) | map('list') | map('last'))
     | selectattr(1, 'eq', __name) | map('first') | list }}
flow_report_instances: "{{ ([''] if __name == __play_members | last else []) + __tenants_assigned }}"
flow_report_release: "{{ __langflow_target_release | default('/opt/langflow/current') }}"
upgrade_tenants: "{{ __tenants_here }}"
upgrade_address: "{{ __address }}"
