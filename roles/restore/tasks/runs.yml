---
# As each database's owner, because the superuser would run any trigger that a flow has left there.
- name: Record the restored databases' unfinished runs as lost
  ansible.builtin.command:
    argv: "{{ __restore_psql + ['--username=' ~ item.role, '--dbname=' ~ item.database ~ __restore_database_suffix] }}"
    stdin: "{{ 'after_restore' | runtime_script }}"
  loop: "{{ __restore_chosen }}"
  loop_control:
    label: "{{ item.database }}"
  register: __restore_runs
  changed_when: __restore_runs.stdout | int > 0
  # One database must not keep the whole site down. A single tenant is still serving at this point.
  failed_when: __restore_runs.rc != 0 and __restore_tenant | length > 0
  when: not ansible_check_mode

- name: Report the restored databases' unfinished runs
  ansible.builtin.debug:
    msg: >-
      {{ 'WARNING: the queued runs of the backup may run a second time: ' ~ result.stderr if result.rc
         else result.stdout ~ ' runs were unfinished at the restore point. `langflow-ha runs` can start them again.' }}
  loop: "{{ __restore_runs.results | selectattr('rc', 'defined') }}"
  loop_control:
    loop_var: result
    label: "{{ result.item.database }}"
  when: result.rc != 0 or result is changed
