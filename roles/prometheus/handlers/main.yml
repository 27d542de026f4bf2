---
# Before a restart: a signal must not meet a process that has only just begun.
- name: Reload Prometheus
  ansible.builtin.systemd_service:
    name: prometheus.service
    state: reloaded
  when: not ansible_check_mode

# The other Prometheus scrapes meanwhile: it is restarted at once.
- name: Restart Prometheus
  systemd_service:
    name: prometheus.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the long memory
  systemd_service:
    name: "{{ __prometheus_long_unit }}"
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
