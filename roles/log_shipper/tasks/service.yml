---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the log shipper unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-ship.service
  register: __log_shipper_unit
  when: ansible_check_mode

- name: Start and enable the log shipper
  systemd_service:
    name: langflow-ha-ship.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __log_shipper_unit.stat.exists
