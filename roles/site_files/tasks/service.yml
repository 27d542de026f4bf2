---
# In check mode on a new node, the units do not exist yet.
- name: Start the timer of the file replication
  systemd_unit:
    name: langflow-ha-site-files.timer
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __site_files_units is not changed

- name: Run the file server only with a share
  systemd_unit:
    name: "{{ __site_files_server }}"
    state: "{{ 'started' if site_files_directory else 'stopped' }}"
    enabled: "{{ site_files_directory | length > 0 }}"
  when: not ansible_check_mode or __site_files_units is not changed
