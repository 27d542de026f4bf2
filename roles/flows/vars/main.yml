---
# A dry run of a push is a plan.
__flows_will: "{{ 'plan' if flows_verb == 'push' and ansible_check_mode else flows_verb }}"
__flows_command: >-
  {{ ['runuser', '-u', flows_run_as, '--', flows_code,
      'flows', __flows_will, '--tree=' ~ __flows_tree.path, '--lfx=' ~ flows_lfx,
      '--url=' ~ flows_url, '--user=' ~ flows_user, '--ca-file=' ~ flows_ca_file, '--canary-project=' ~ flows_canary_project]
     + (['--prune'] if flows_prune else [])
     + (flows_pull_projects | as_list | map('regex_replace', '^', '--project=') | list) }}
__flows_token: >-
  {{ (__flows_signed.stdout_lines | last | from_json)[0].token | default('') if __flows_signed.rc | default(1) == 0 else '' }}
__flows_lines: >-
  {%- set lines = [] -%}
  {%- for step in __flows_result.steps | default([]) -%}
  {{- lines.append('%s: %s / %s' | format(step.state, step.project, step.name)) -}}
  {%- for line in step.differences -%}{{- lines.append('    ' ~ line) -}}{%- endfor -%}
  {%- endfor -%}
  {{- lines + __flows_result.lines | default([]) + __flows_result.written | default({}) | list + __flows_result.notes | default([]) -}}
__flows_branch: "refs/heads/deployed/{{ flows_site }}"
__flows_wanted: "{{ __flows_branch if flows_verb == 'drift' else flows_commit }}"
__flows_figure: "{{ flows_textfile_directory }}/langflow_ha_flows.prom"
