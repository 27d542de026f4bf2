---
__flow_report_running: "{{ flow_report_running_release ~ '/venv/bin/python' if flow_report_running_release else '' }}"
# The results of all nodes. They hold users' text, so they must never become part of a template or a condition's source.
__flow_report_results: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='__flow_report_ran.results', default=[])
     | flatten(1) | selectattr('rc', 'defined') | sort(attribute='instance') }}
__flow_report_blocking: >-
  {{ __flow_report_results | rejectattr('rc') | map(attribute='stdout') | map('from_json')
     | sum(attribute='blocking') }}
__flow_report_errors: "{{ __flow_report_results | selectattr('rc') | list }}"
__flow_report_override: >-
  -e '{"{{ flow_report_accept_variable }}": ["flows"]}'
