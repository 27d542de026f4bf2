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
# For a dump, and for a target that is no time, only the staged database tells the time of its rows.
__restore_rows_at: >-
  {{ (__restore_stage.stdout | default('{}', true) | from_json).moment | default('') if restore_what == 'all' and not restore_at else '' }}
__restore_snapshot: >-
  {{ __restore_only + (['--rows-at', __restore_rows_at] if __restore_rows_at else ['--at', __restore_files_at] if __restore_files_at else [])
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
__restore_chosen: "{{ restore_instances | selectattr('name', 'eq', __restore_tenant) if __restore_tenant else restore_instances }}"
# Pairs of a database and a reading (inside/state/access.py) that no restored database has received yet.
__restore_access_file: "{{ restore_data_dir }}.revoked.json"
__restore_readings: >-
  {%- set found = [] -%}
  {%- set nodes = ansible_play_hosts | map('extract', hostvars) | list -%}
  {%- for file in nodes | map(attribute='__restore_left') if file.rc == 0 -%}
  {#- A file that a power cut has torn counts as unreadable databases. -#}
  {{- found.extend(file.stdout | from_json if file.stdout.endswith('"]]') else __restore_chosen | map(attribute='database') | product([''])) -}}
  {%- endfor -%}
  {%- set answers = nodes | map(attribute='__restore_read.results') | flatten | selectattr('stdout', 'defined') | list -%}
  {%- for instance in __restore_chosen -%}
  {%- for text in answers | selectattr('item', 'eq', instance) | map(attribute='stdout') | select | list or [''] -%}
  {{- found.append([instance.database, text]) -}}
  {%- endfor -%}
  {%- endfor -%}
  {{- found | unique(case_sensitive=true) | list -}}
# For the output `__restore_report` of the LangFlow of the tenant `__restore_owner`. Users choose the names, so they are shown as JSON.
__restore_access_lines: >-
  {%- set report = __restore_report | regex_search('[{].*') | default('{}', true) | from_json -%}
  {%- set option = ' --tenant ' ~ __restore_owner if __restore_owner else '' -%}
  {%- set lines = [] -%}
  {%- for kind, title in [('disabled', 'Disabled or deleted since the restore point, and now disabled (`langflow-ha users enable NAME' ~ option ~ '`)'),
                          ('demoted', 'Still without superuser rights'), ('passwords', 'These keep their newest password'),
                          ('keys', 'These API keys stay revoked'), ('members', 'These stay out of their teams'),
                          ('shares', 'Shares of these were changed or withdrawn, and need `langflow-ha shares confirm' ~ option ~ '`')] if report.get(kind) -%}
  {{- lines.append(title ~ ': ' ~ report[kind] | map('to_json', ensure_ascii=false) | join(', ')) -}}
  {%- endfor -%}
  {%- if not report.complete | default(true) -%}
  {{- lines.append('WARNING: revoked access may be back, because the replaced database was lost or its record does not reach back to the backup. '
                   ~ 'All logins have ended. But users who were disabled or deleted after the restore point may log in again, and the passwords, '
                   ~ 'API keys, shares and superuser rights of that time may work again. Check `langflow-ha users list' ~ option ~ '`, and repeat those changes with '
                   ~ '`langflow-ha users disable NAME' ~ option ~ '` and `langflow-ha users reset-password NAME --revoke-keys' ~ option
                   ~ '` (docs/backup.md, "Revoked access").') -}}
  {%- endif -%}
  {{- lines -}}
