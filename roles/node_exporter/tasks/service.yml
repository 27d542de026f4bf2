---
- name: Look for the unit
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/prometheus-node-exporter.service
  register: __node_exporter_unit

- name: Start the exporter
  systemd_service:
    name: prometheus-node-exporter.service
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __node_exporter_unit.stat.exists
