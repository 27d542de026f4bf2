---
# A check of a first run has no unit yet.
- name: Look for the unit
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-runs.service
  register: __background_runs_unit
  when: ansible_check_mode

- name: Start the daemon
  systemd_service:
    name: langflow-ha-runs.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __background_runs_unit.stat.exists
