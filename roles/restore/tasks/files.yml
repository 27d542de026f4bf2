---
- name: Restore LangFlow's files
  ansible.builtin.command:
    argv: "{{ [restore_command, 'files'] + __restore_snapshot }}"
  register: __restore_files_done
  changed_when: true

- name: Report the result of the file restore
  ansible.builtin.debug:
    msg: >-
      Restored a snapshot of {{ __restore_done.bytes }} bytes{{ '' if '--label' in __restore_snapshot else ' and the later uploads' }} in
      {{ __restore_done.seconds }} s. The previous files are kept in snapshot
      {{ __restore_done.kept_aside }}.
      {%- for name, done in (__restore_done.tenants | default({})).items() %}
      Tenant {{ name }}: {{ done.skipped if 'skipped' in done else 'restored, with the previous files in snapshot ' ~ done.kept_aside }}.
      {%- endfor %}
  vars:
    __restore_done: "{{ __restore_files_done.stdout | default('{}', true) | from_json }}"
  when: not ansible_check_mode
