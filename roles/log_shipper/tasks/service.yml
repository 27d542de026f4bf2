---
# A check of a first run has no unit yet.
- name: Look for the unit
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-ship.service
  register: __log_shipper_unit
  when: ansible_check_mode

- name: Start the shipper
  systemd_service:
    name: langflow-ha-ship.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __log_shipper_unit.stat.exists
