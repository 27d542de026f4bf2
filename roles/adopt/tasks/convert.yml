---
- name: Convert the SQLite copy to PostgreSQL
  ansible.builtin.command:
    argv: >-
      {{ [__adopt_admin] + __adopt_at_source + ['convert-sqlite-to-postgres', '--json']
         + (['--drop-orphans'] if adopt_drop_orphans else []) }}
  register: __adopt_converted
  failed_when: __adopt_converted.rc not in __adopt_reported
  changed_when: true

- name: Fail if the database conversion is incomplete
  ansible.builtin.assert:
    that:
      - __adopt_found | length == 0
      - __adopt_converted.rc == 0
    fail_msg: >-
      LangFlow's convert-sqlite-to-postgres: {{ __adopt_found | join('. ') }}.
      {{ 'To drop the orphaned rows, set adopt_drop_orphans=true.' if __adopt_found is search('--drop-orphans') }}
      {{ __adopt_converted.stderr_lines[-3:] | join(' ') }}
    quiet: true
  vars:
    __adopt_found: "{{ __adopt_converted.stdout | adopt_findings }}"
