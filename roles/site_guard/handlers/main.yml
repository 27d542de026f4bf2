---
# Restarts immediately: its permits and its lease outlast a restart.
- name: Restart the site guard
  systemd_unit:
    name: langflow-ha-site.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Reload systemd for the site guard's drop-ins
  ansible.builtin.systemd_service:
    daemon_reload: true
