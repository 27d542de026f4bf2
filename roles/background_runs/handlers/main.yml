---
# Restarts immediately, because no traffic depends on the daemon. A run orphaned during the restart is closed a second later.
- name: Restart langflow-ha-runs
  systemd_unit:
    name: langflow-ha-runs.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the outdated langflow-ha-runs of tenants
  systemd_unit:
    name: "{{ item }}"
    state: restarted
    daemon_reload: true
  loop: "{{ __background_runs_outdated | default([]) }}"
  when: not ansible_check_mode
