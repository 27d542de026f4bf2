---
- name: Validate the restore parameters
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ restore_what in ['database', 'files', 'all', 'flow'] }}"
      message: "restore_what='{{ restore_what }}': choose database, files, all (both) or flow, as in -e restore_what=database."
    - that: "{{ (restore_what == 'flow') == (restore_flow_id | length > 0) }}"
      message: >-
        restore_flow_id='{{ restore_flow_id }}' with restore_what={{ restore_what }}: restore_what=flow requires the flow's ID, and the other
        values do not accept one.
    - that: "{{ (restore_type in ['time', 'xid', 'name']) == (restore_target | length > 0) }}"
      message: >-
        restore_type={{ restore_type }} and restore_target='{{ restore_target }}': the types time, xid and name require a target, and the other
        types do not accept one.
    - that: "{{ not restore_timeline or (restore_timeline | string is match('[1-9][0-9]*$') and restore_type != 'immediate' and restore_what in ['database', 'all']) }}"
      message: >-
        restore_timeline='{{ restore_timeline }}' with restore_what={{ restore_what }} and restore_type={{ restore_type }}: the timeline must be a
        number and applies only to a database restore. A restore to the end of a backup (immediate) does not accept one.
  loop_control:
    label: "{{ item.message | truncate(40) }}"
  run_once: true

- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Refuse to restore a tenant without a primary
  ansible.builtin.assert:
    that: __restore_primaries | length == 1
    fail_msg: >-
      Nothing was changed. A tenant is restored into the running cluster, which has no primary. Repair the cluster first (see langflow-ha status),
      or restore the whole site with restore.yml.
    quiet: true
  when: __restore_tenant | length > 0

# The primary runs the restore. If the whole cluster is lost, any node can.
- name: Group the nodes by role in the restore
  ansible.builtin.group_by:
    key: "restorer_{{ __restore_here | lower }}"
  changed_when: false
