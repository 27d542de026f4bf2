---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the flow exporter unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-exporter.service
  register: __langflow_exporter_unit
  when: ansible_check_mode

- name: Start and enable the flow exporter
  systemd_service:
    name: langflow-ha-exporter.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __langflow_exporter_unit.stat.exists
