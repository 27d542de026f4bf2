---
# Empty for the whole site. choose_tenant.yml sets it.
__restore_tenant: ""
__restore_only: "{{ ['--tenant', __restore_tenant] if __restore_tenant else [] }}"
__restore_selection: >-
  {{ __restore_only + ['--type', restore_type] + (['--target', restore_target] if restore_target else [])
     + (['--label', restore_backup] if restore_backup and restore_what in ['database', 'all'] else [])
     + (['--timeline', restore_timeline | string] if restore_timeline else []) }}
# Restore the files to the same time as the database, or its rows and the files would not match.
__restore_files_at: "{{ restore_at or (restore_target if restore_what == 'all' and restore_type == 'time' else '') }}"
__restore_snapshot: >-
  {{ __restore_only + (['--at', __restore_files_at] if __restore_files_at else [])
     + (['--label', restore_backup] if restore_backup and restore_what in ['files', 'flow'] else []) }}
__restore_tries: "{{ restore_wait_seconds | int // 2 }}"
__restore_configuration: /run/patroni-config.before-restore
__restore_staged: "{{ restore_data_dir }}.restored"
__restore_primaries: >-
  {%- set found = [] -%}
  {%- for host in ansible_play_hosts if hostvars[host].__restore_primary.status | default(0) == 200 -%}
  {{- found.append(host) -}}
  {%- endfor -%}
  {{- found -}}
__restore_here: "{{ inventory_hostname == (__restore_primaries + ansible_play_hosts) | first }}"
__restore_strangers: >-
  {{ (__restore_cluster.json | default({})).members | default([]) | map(attribute='name') | difference(ansible_play_hosts | map('member_name')) }}
__restore_psql: [runuser, --user=postgres, --, psql, -XqtA, --set=ON_ERROR_STOP=1, "--port={{ restore_database_port }}"]
# A tenant's copy has this suffix until the swap (tenant_restore.py).
__restore_database_suffix: "{{ '_staged_restore' if __restore_tenant else '' }}"
