---
- name: Start the exporters
  systemd_unit:
    name: prometheus-{{ item }}-exporter.service
    state: started
    enabled: true
    daemon_reload: true
  loop: "{{ __exporters_wanted }}"
