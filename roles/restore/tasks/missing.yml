---
- name: Compare LangFlow's rows of files with the storage
  ansible.builtin.command:
    argv: "{{ [restore_command, 'missing'] + __restore_only }}"
  register: __restore_missing
  changed_when: false
  # The restore is complete, and the rollback of an upgrade has steps left.
  failed_when: false

- name: Report the rows whose files are missing
  ansible.builtin.debug:
    msg: >-
      {{ __restore_missing.stdout_lines if __restore_missing.rc | default(1) == 0
         else 'WARNING: the missing files are unknown: ' ~ __restore_missing.stderr | default(__restore_missing.msg, true) }}
