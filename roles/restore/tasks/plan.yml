---
- name: Ask whether Patroni is paused
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/patroni"
    ca_path: "{{ restore_tls_ca_file }}"
    # -1: if the whole cluster is lost, Patroni does not answer and is not paused.
    status_code: [200, 503, -1]
    timeout: 5
  register: __restore_state
  check_mode: false
  when: restore_patroni_url | length > 0

- name: Refuse to restore while Patroni is paused and would leave PostgreSQL running
  ansible.builtin.assert:
    that: not (__restore_state.json | default({})).pause | default(false)
    fail_msg: "Nothing was changed. Patroni is paused: run `patronictl resume` on a database node first."
    quiet: true
  when: restore_what in ['database', 'all'] and not __restore_tenant

# Such a member could be leader, or be promoted, during the swap. A dead member drops out when its lease expires.
- name: Check that this run reaches every live Patroni member
  when: restore_what in ['database', 'all'] and not __restore_tenant and __restore_state.status | default(-1) != -1
  block:
    - name: List the Patroni members
      ansible.builtin.uri:
        url: "{{ restore_patroni_url }}/cluster"
        ca_path: "{{ restore_tls_ca_file }}"
        timeout: 5
      register: __restore_cluster
      until: __restore_cluster is success and __restore_strangers | length == 0
      retries: "{{ [restore_wait_seconds | int, 60] | min // 3 }}"
      delay: 3
      check_mode: false
  rescue:
    - name: Refuse to restore while a live Patroni member is unreachable
      ansible.builtin.fail:
        msg: >-
          No database was replaced. {{ __restore_around if __restore_strangers else __restore_cluster.msg }}
      vars:
        __restore_around: >-
          PostgreSQL is running on {{ __restore_strangers | join(', ') }}, but this run does not reach that node, so it would take over during the
          restore. Make the node reachable or power it off, and run this playbook again.

- name: Plan the restore of the database
  ansible.builtin.command:
    argv: "{{ [restore_command, 'plan'] + __restore_selection }}"
  register: __restore_database_plan
  changed_when: false
  check_mode: false
  when: restore_what in ['database', 'all']

- name: Plan the restore of the files
  ansible.builtin.command:
    argv: "{{ [restore_command, 'files', '--plan'] + __restore_snapshot }}"
  register: __restore_files_plan
  changed_when: false
  check_mode: false
  when: restore_what in ['files', 'all']

- name: Plan the restore of the flow
  ansible.builtin.command:
    argv: "{{ [restore_command, 'flow', restore_flow_id, '--plan'] + __restore_snapshot }}"
  register: __restore_flow_plan
  changed_when: false
  failed_when: false
  check_mode: false
  when: restore_what == 'flow'

- name: Refuse to restore a flow that the backup lacks
  ansible.builtin.assert:
    that: __restore_flow_plan.rc == 0
    fail_msg: "Nothing was changed. {{ __restore_flow_plan.stderr_lines | default([]) | last | default(__restore_flow_plan.msg) }}"
    quiet: true
  when: restore_what == 'flow'

- name: Show the restore plan
  ansible.builtin.debug:
    msg: "{{ __restore_database_lines + __restore_files_lines + __restore_tenant_lines + __restore_flow_lines }}"
  vars:
    __restore_plan: "{{ __restore_database_plan.stdout | default('{}', true) | from_json }}"
    __restore_database_lines: >-
      {{ __restore_plan.description if 'description' in __restore_plan else
         ['Database: backup ' ~ __restore_plan.backup.label ~ ' (' ~ (__restore_plan.backup.size / 1048576) | round(1) ~ ' MiB, complete at '
          ~ '%Y-%m-%d %H:%M:%S%z' | ansible.builtin.strftime(__restore_plan.backup.at) ~ '), recovered to '
          ~ ({'default': 'the end of the archive', 'immediate': 'the end of the backup'}[restore_type] | default(restore_type ~ ' ' ~ restore_target))
          ~ ' on timeline ' ~ __restore_plan.timeline ~ '.',
          'It is restored on ' ~ inventory_hostname ~ ' beside the running database, and the databases of ' ~ __restore_tenant
          ~ ' are copied from it. Then only that tenant stops, and its current databases are kept as (name)_replaced_(time).'
          if __restore_tenant else
          'It is restored on ' ~ inventory_hostname ~ ' beside the running database. Then LangFlow and the database stop, the current data directory is kept as '
          ~ restore_data_dir ~ '.replaced-(time) on every node, and the other members clone the restored one.'] + __restore_plan.doubts
         if __restore_plan else [] }}
    __restore_files: "{{ __restore_files_plan.stdout | default('{}', true) | from_json }}"
    __restore_files_lines: >-
      {{ ['Files: snapshot ' ~ __restore_files.backup.label ~ ' (' ~ (__restore_files.backup.size / 1048576) | round(1) ~ ' MiB, from '
          ~ '%Y-%m-%d %H:%M:%S%z' | ansible.builtin.strftime(__restore_files.backup.at) ~ ')'
          ~ ('' if '--label' in __restore_snapshot else ', and the uploads since then up to '
             ~ (__restore_files_at or ('the time of the restored database' if restore_what == 'all' else 'now')))
          ~ '. The current files are saved as a snapshot first.'] if __restore_files else [] }}
    __restore_tenant_lines: >-
      {%- set lines = [] -%}
      {%- for name, plan in (__restore_files.tenants | default({})).items() -%}
      {{- lines.append('Files of tenant ' ~ name ~ ': ' ~ ('not restored, because ' ~ plan.skipped if 'skipped' in plan else
                       'snapshot ' ~ plan.backup.label ~ ' from ' ~ '%Y-%m-%d %H:%M:%S%z' | ansible.builtin.strftime(plan.backup.at)) ~ '.') -}}
      {%- endfor -%}
      {{- lines -}}
    __restore_flow: "{{ __restore_flow_plan.stdout | default('{}', true) | from_json }}"
    __restore_flow_lines: >-
      {{ ['Flow ' ~ __restore_flow.name ~ ' as of ' ~ '%Y-%m-%d %H:%M:%S%z' | ansible.builtin.strftime(__restore_flow.backup.at)
          ~ (' replaces the current flow, which is kept as a file.' if __restore_flow.replaces else ' is recreated, because it no longer exists.')
          ~ (' Its project no longer exists, so it is restored to the project ' ~ __restore_flow.project ~ '.' if __restore_flow.moves else '')
          ~ (' Its project ' ~ __restore_flow.project ~ ' is recreated too.' if __restore_flow.new_project | default(false) else '')]
         if __restore_flow else [] }}

- name: Refuse a database restore that failed the pre-checks
  ansible.builtin.assert:
    that: (__restore_database_plan.stdout | from_json).refusals | length == 0
    fail_msg: "Nothing was changed. {{ (__restore_database_plan.stdout | from_json).refusals | join('; ') }}"
    quiet: true
  when: restore_what in ['database', 'all']
