---
__adopt_admin: /usr/local/lib/langflow-ha/langflow-admin
# Owned by root: flows also run as user langflow, and must not control what root reads and writes here.
__adopt_work: /var/lib/langflow-adopt
# Writable by LangFlow's commands, so root never works inside it.
__adopt_copy: "{{ __adopt_work }}/copy"
__adopt_archive: "{{ __adopt_work }}/langflow.tar"
# MiB to keep free on the controller and on the node.
__adopt_reserve: 256
__adopt_key: "{{ __adopt_work }}/secret_key"
# Outside /var/lib/langflow-adopt, which is removed at the end. docs/adopt.md refers to this path.
__adopt_settings_before: /etc/langflow/langflow.env.before-adoption
# Exit codes with which LangFlow's commands print a complete report. After any other (a signal, a usage error), the report may be incomplete.
__adopt_reported: [0, 1]
__adopt_at_site: [--environment, "{{ __adopt_work }}/site.env"]
__adopt_at_source: "{{ __adopt_at_site + ['--environment', __adopt_work ~ '/source.env'] }}"
__adopt_at_target: "{{ __adopt_at_site + ['--environment', __adopt_work ~ '/target.env'] }}"
# Use the last line, because LangFlow's libraries may log before it.
__adopt_judgement: "{{ __adopt_judged.stdout_lines | last | from_json }}"
__adopt_judge: >-
  {{ [__adopt_admin] + __adopt_at_site
     + ['script', '/usr/local/bin/langflow-ha-node', 'adopt', 'judge'] + __adopt_copy_options
     + ['--database', adopt_database, '--aside', adopt_aside_database, '--mark', adopt_mark]
     + (['--replace'] if adopt_replace else []) + ['--accept'] + adopt_accept }}
__adopt_relocate: >-
  {{ (['script', '/usr/local/bin/langflow-ha-node', 'adopt-relocate'] if adopt_shared_directory else [])
     + ['relocate-files', '--json', '--bucket', adopt_shared_directory or adopt_bucket, '--prefix', adopt_prefix] }}
# For rescue blocks: the failure message, plus the last line of stderr if a command failed.
__adopt_reason: >-
  {{ ([ansible_failed_result.msg | default(ansible_failed_result)] + (ansible_failed_result.stderr_lines | default([]))[-1:]) | join(': ') }}

# --- A source on PostgreSQL: tasks/postgresql_*.yml put its copy into the cluster's server, so nothing is converted ---
__adopt_sources: >-
  {{ [adopt_source_url | length, adopt_source_dump_command, adopt_source_dump_file] | select | length }}
__adopt_from_postgresql: "{{ __adopt_sources | int > 0 }}"
# Holds the first copy. The final one goes into adopt_database.
__adopt_scratch: "{{ adopt_database }}_copy"
__adopt_copy_options: >-
  {{ ['--copy', __adopt_copy] + (['--restored', __adopt_restored.database] if __adopt_from_postgresql else []) }}
__adopt_dump: /var/lib/langflow-adopt.dump
__adopt_libpq: {PGHOST: /var/run/postgresql, LC_ALL: C.UTF-8}
__adopt_primaries: "{{ __adopt_members.results | selectattr('primary', 'defined') | selectattr('primary') }}"
