---
- name: Write the long-term Prometheus configuration
  service_file:
    src: prometheus-long.yml.j2
    dest: /etc/prometheus/prometheus-long.yml
    owner: root
    group: root
    mode: "0644"
    validate: promtool check config %s
  when: prometheus_long_enabled
  notify: Restart the long-term Prometheus

- name: Write the long-term Prometheus unit
  service_file:
    src: "{{ __prometheus_long_unit }}.j2"
    dest: /etc/systemd/system/{{ __prometheus_long_unit }}
    owner: root
    group: root
    mode: "0644"
  when: prometheus_long_enabled
  notify: Restart the long-term Prometheus

- name: Check whether the long-term Prometheus unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ __prometheus_long_unit }}
  register: __prometheus_long

- name: Start or stop the long-term Prometheus
  systemd_unit:
    name: "{{ __prometheus_long_unit }}"
    state: "{{ 'started' if prometheus_long_enabled else 'stopped' }}"
    enabled: "{{ prometheus_long_enabled }}"
    daemon_reload: true
  when: __prometheus_long.stat.exists
