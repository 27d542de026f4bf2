---
# A pass of the other site continues with the next node.
- name: Restart the file server
  systemd_unit:
    name: "{{ __site_files_server }}"
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
