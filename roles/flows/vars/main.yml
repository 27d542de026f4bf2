---
# A dry run of a push is a plan.
__flows_will: "{{ 'plan' if flows_verb == 'push' and ansible_check_mode else flows_verb }}"
# -s: flows can write to this user's home, and Python would run a usercustomize.py from there.
__flows_command: >-
  {{ ['runuser', '-u', flows_run_as, '--', 'env', 'PYTHONPATH=' ~ flows_code,
      '/usr/bin/python3', '-s', '-m', 'langflow_ha.flows', __flows_will, '--tree=' ~ __flows_tree.path, '--lfx=' ~ flows_lfx,
      '--url=' ~ flows_url, '--user=' ~ flows_user, '--ca-file=' ~ flows_ca_file, '--canary-project=' ~ flows_canary_project]
     + (['--prune'] if flows_prune else [])
     + (flows_pull_projects | as_list | map('regex_replace', '^', '--project=') | list) }}
__flows_told: >-
  {%- set told = [] -%}
  {%- for step in __flows_said.steps | default([]) -%}
  {{- told.append('%s: %s / %s' | format(step.state, step.project, step.name)) -}}
  {%- for line in step.differences -%}{{- told.append('    ' ~ line) -}}{%- endfor -%}
  {%- endfor -%}
  {{- told + __flows_said.lines | default([]) + __flows_said.written | default({}) | list + __flows_said.notes | default([]) -}}
__flows_branch: "refs/heads/deployed/{{ flows_site }}"
__flows_wanted: "{{ __flows_branch if flows_verb == 'drift' else flows_commit }}"
__flows_figure: "{{ flows_textfile_directory }}/langflow_ha_flows.prom"
