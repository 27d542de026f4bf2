---
# A check of a first run has no unit yet.
- name: Look for the unit
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-exporter.service
  register: __langflow_exporter_unit
  when: ansible_check_mode

- name: Start the daemon
  systemd_service:
    name: langflow-ha-exporter.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __langflow_exporter_unit.stat.exists
