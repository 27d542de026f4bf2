---
# If the reference file is missing, the service is not running. find then exits with 1 and lists nothing.
- name: Find files that changed after the service last read its configuration
  ansible.builtin.command:
    argv: >-
      {{ ['find'] + unread_files + (['-maxdepth', '1', '-not', '-type', 'd'] if unread_contents else ['-maxdepth', '0'])
         + ['-newer', unread_since] }}
  register: __unread_found
  changed_when: __unread_found.stdout | length > 0
  failed_when: __unread_found.rc not in [0, 1]
  check_mode: false
  notify: "{{ unread_notify or [] }}"
