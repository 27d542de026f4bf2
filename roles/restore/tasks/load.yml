---
- name: Read what has been revoked in the external database
  ansible.builtin.command:
    argv: ["{{ restore_command }}", query]
    stdin: "{{ 'read_access' | runtime_script }}"
  register: __restore_read
  changed_when: false
  # The database may have been created anew. The report then warns.
  failed_when: false
  no_log: "{{ restore_no_log }}"

# The standard input runs in the same transaction as the load.
- name: Load the staged dump into the external database
  ansible.builtin.command:
    argv: ["{{ restore_command }}", load]
    stdin: "{{ 'after_restore' | runtime_script ~ [__restore_read.stdout | default('')] | carry_access_script }}"
  register: __restore_loaded
  changed_when: true
  no_log: "{{ restore_no_log }}"

- name: Report the replaced contents of the database
  ansible.builtin.debug:
    msg: >-
      The previous contents are kept as backup {{ (__restore_loaded.stdout | from_json).kept_aside }}. Runs that were
      unfinished in the dump are recorded as lost, and `langflow-ha runs` can start them again.

- name: Report what stays revoked in the external database
  ansible.builtin.debug:
    msg: "{{ __restore_access_lines }}"
  vars:
    __restore_report: "{{ (__restore_loaded.stdout | from_json).output | default('') }}"
    __restore_owner: ""
  when: __restore_access_lines | length > 0
