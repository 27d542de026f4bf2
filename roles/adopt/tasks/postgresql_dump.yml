---
- name: Dump the old instance's PostgreSQL database
  adopt_dump:
    url: "{{ adopt_source_url }}"
    command: "{{ adopt_source_dump_command }}"
    file: "{{ adopt_source_dump_file }}"
    dest: "{{ __adopt_there.path }}/langflow.dump"
    directory: "{{ adopt_source_directory }}"
    # A dump file is not refreshed, so its instance must be stopped from the start.
    must_be_stopped: >-
      {{ (__adopt_stopped or (adopt_source_dump_file | length > 0 and not ansible_check_mode))
         and 'in_use' not in adopt_accept }}
  register: __adopt_dumped
  delegate_to: "{{ adopt_source_host }}"
  changed_when: false
  check_mode: false
  no_log: "{{ adopt_no_log }}"
  # The next task shows the reason, which no_log would hide.
  failed_when: false

- name: Fail if the old database was not dumped
  ansible.builtin.assert:
    that: __adopt_dumped.size is defined
    fail_msg: "{{ __adopt_dumped.msg | default('') }}"
    quiet: true
