---
- name: Validate the settings for the old instance
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ adopt_source_host | length > 0 }}"
      message: >-
        adopt_source_host is empty: put the host with the old instance into the group adopt_source, see docs/adopt.md.
    - that: "{{ adopt_source_directory is match('/') }}"
      message: >-
        adopt_source_directory is "{{ adopt_source_directory }}": name the old instance's LANGFLOW_CONFIG_DIR, as an absolute path.
    - that: "{{ adopt_source_database is match('/') }}"
      message: >-
        adopt_source_database is "{{ adopt_source_database }}": name the SQLite file of the old instance, as an absolute path.
    - that: "{{ adopt_source_stop | length == 0 or adopt_source_start | length > 0 }}"
      message: >-
        adopt_source_stop is set, adopt_source_start is not: should the move fail, nobody would start the old instance again.
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
