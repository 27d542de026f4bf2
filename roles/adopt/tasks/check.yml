---
- name: Validate the settings for the old instance
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ adopt_source_host | length > 0 }}"
      message: >-
        adopt_source_host is empty: add the host of the old instance to the group adopt_source (see docs/adopt.md).
    - that: "{{ adopt_source_directory is match('/') }}"
      message: >-
        adopt_source_directory is "{{ adopt_source_directory }}": set it to the absolute path of the old instance's LANGFLOW_CONFIG_DIR.
    - that: "{{ adopt_source_database is match('/') }}"
      message: >-
        adopt_source_database is "{{ adopt_source_database | regex_replace('://.*[@?].*', '://…') }}":
        set it to the absolute path of the old instance's SQLite file. For PostgreSQL, set adopt_source_url instead.
    - that: "{{ __adopt_sources | int <= 1 }}"
      message: >-
        The old database has several sources: set only one of adopt_source_url, adopt_source_dump_command and
        adopt_source_dump_file.
    - that: "{{ adopt_source_dump_file | length == 0 or adopt_source_dump_file is match('/') }}"
      message: >-
        adopt_source_dump_file is "{{ adopt_source_dump_file }}": set it to an absolute path on the old host.
    - that: "{{ adopt_source_dump_file | length == 0 or adopt_source_stop | length == 0 }}"
      message: >-
        adopt_source_stop is set with adopt_source_dump_file, so changes since the dump would be lost: stop the old
        instance yourself, dump it again, and remove adopt_source_stop.
    - that: "{{ adopt_source_stop | length == 0 or adopt_source_start | length > 0 }}"
      message: >-
        adopt_source_stop is set, but adopt_source_start is not: set both, so that the old instance is started again if the adoption fails.
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
