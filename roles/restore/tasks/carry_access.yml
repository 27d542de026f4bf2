---
- name: Revoke in the restored databases what has been revoked since
  ansible.builtin.command:
    argv: "{{ __restore_psql + ['--username=' ~ item.role, '--dbname=' ~ item.database ~ __restore_database_suffix] }}"
    stdin: "{{ __restore_revoked | selectattr(0, 'eq', item.database) | map('last') | carry_access_script }}"
  loop: "{{ __restore_chosen }}"
  register: __restore_carried
  changed_when: true
  # The next tasks show the error, which this one hides.
  failed_when: false
  no_log: "{{ restore_no_log }}"

- name: Report what stays revoked
  ansible.builtin.debug:
    msg: "{{ __restore_access_lines if __restore_result.rc == 0 else 'WARNING: ' ~ __restore_not_carried }}"
  loop: "{{ __restore_chosen }}"
  loop_control:
    index_var: __restore_index
    label: "{{ item.database }}"
  vars:
    __restore_result: "{{ __restore_carried.results[__restore_index] }}"
    __restore_report: "{{ __restore_result.stdout }}"
    __restore_owner: "{{ item.name }}"
    __restore_not_carried: >-
      what was revoked after the restore point works again in the restored {{ item.database }}. Fix this error and run the restore again:
      {{ __restore_result.stderr }}
  when: __restore_result.rc != 0 or __restore_access_lines | length > 0

# One tenant must not keep the whole site down.
- name: Refuse to serve a database in which revoked access works again
  ansible.builtin.assert:
    that: __restore_carried.results | selectattr('item.name', 'eq', __restore_tenant) | selectattr('rc') | list | length == 0
    fail_msg: The restored database would revive revoked access, so LangFlow does not start on it. Fix the error above and run the restore again.
    quiet: true
