---
# journald keeps its connections across a restart, so no log line is lost.
- name: Restart journald
  ansible.builtin.systemd_service:
    name: systemd-journald.service
    state: restarted
  listen: Apply the settings of the journal
  when: not ansible_check_mode

- name: Flush the journal to disk
  ansible.builtin.command:
    cmd: journalctl --flush
  changed_when: true
  listen: Apply the settings of the journal
  when: not ansible_check_mode

- name: Restart the log shipper
  systemd_unit:
    name: langflow-ha-ship.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
