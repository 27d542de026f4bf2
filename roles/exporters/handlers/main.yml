---
# Restarts immediately, because no quorum or traffic depends on the exporters.
- name: Restart the exporters
  systemd_unit:
    name: prometheus-{{ item }}-exporter.service
    state: restarted
    daemon_reload: true
  loop: "{{ __exporters_wanted }}"
  when: not ansible_check_mode
