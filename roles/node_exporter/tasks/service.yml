---
- name: Check whether the node exporter unit exists
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/prometheus-node-exporter.service
  register: __node_exporter_unit

- name: Start and enable the node exporter
  systemd_unit:
    name: prometheus-node-exporter.service
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode or __node_exporter_unit.stat.exists
