---
# Listed before the restart, so that the signal cannot reach a process that is still starting.
- name: Reload Prometheus
  ansible.builtin.systemd_service:
    name: prometheus.service
    state: reloaded
  when: not ansible_check_mode

# Restarts immediately, because the other Prometheus keeps scraping.
- name: Restart Prometheus
  systemd_unit:
    name: prometheus.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the long-term Prometheus
  systemd_unit:
    name: "{{ __prometheus_long_unit }}"
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
