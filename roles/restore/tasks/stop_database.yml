---
- name: Stop Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    state: stopped

# PostgreSQL can wait minutes for the archive at shutdown. systemd then times out on Patroni and leaves the server running. That server would keep
# archiving from the moved directory and keep its port.
- name: Wait until no process uses the PostgreSQL data directory
  ansible.builtin.command:
    argv: [find, /proc, -maxdepth, "2", -name, cwd, -lname, "{{ restore_data_dir }}"]
  register: __restore_working
  # Ignore the exit code: find reports an error when a process exits during the scan.
  failed_when: __restore_working.stdout | length > 0
  until: __restore_working.stdout | length == 0
  retries: "{{ __restore_tries }}"
  delay: 2
  changed_when: false
