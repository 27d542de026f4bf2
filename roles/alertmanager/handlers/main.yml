---
# Before a restart: a signal must not meet a process that has only just begun.
- name: Reload Alertmanager
  ansible.builtin.systemd_service:
    name: prometheus-alertmanager.service
    state: reloaded
  when: not ansible_check_mode

# The other members tell meanwhile: it is restarted at once.
- name: Restart Alertmanager
  systemd_service:
    name: prometheus-alertmanager.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
