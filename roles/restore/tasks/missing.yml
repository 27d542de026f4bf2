---
- name: Compare LangFlow's rows of files with the storage
  ansible.builtin.command:
    argv: "{{ [restore_command, 'missing'] + __restore_only }}"
  register: __restore_missing
  changed_when: false

- name: Report the rows whose files are missing
  ansible.builtin.debug:
    msg: "{{ __restore_missing.stdout_lines }}"
