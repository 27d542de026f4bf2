---
- name: Write the node exporter options
  service_file:
    src: prometheus-node-exporter.j2
    dest: /etc/default/prometheus-node-exporter
    owner: root
    group: root
    mode: "0644"
  notify: Restart the node exporter

- name: Create the node exporter configuration directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop:
    - /etc/prometheus
    - /etc/systemd/system/prometheus-node-exporter.service.d

- name: Write the node exporter TLS configuration
  service_file:
    src: node-exporter-web.yml.j2
    dest: /etc/prometheus/node-exporter-web.yml
    owner: root
    group: root
    mode: "0644"
  when: node_exporter_tls_enabled
  notify: Restart the node exporter

- name: Write the node exporter drop-in for access to the TLS key
  service_file:
    src: unit.conf.j2
    dest: /etc/systemd/system/prometheus-node-exporter.service.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  notify: Restart the node exporter
