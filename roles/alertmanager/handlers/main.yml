---
# Must come before the restart handler: the reload signal must not reach a process that is still starting.
- name: Reload Alertmanager
  ansible.builtin.systemd_service:
    name: prometheus-alertmanager.service
    state: reloaded
  when: not ansible_check_mode

# Restarts immediately, because the other members deliver alerts in the meantime.
- name: Restart Alertmanager
  systemd_unit:
    name: prometheus-alertmanager.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
