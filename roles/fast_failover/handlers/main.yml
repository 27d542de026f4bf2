---
# No quorum and no traffic depends on the daemon, so it is restarted at once: a primary that dies in that second costs
# Patroni's ttl, as it would without the daemon.
- name: Restart the failover daemon
  systemd_service:
    name: langflow-ha-failover.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the wait for a fence
  systemd_service:
    name: langflow-ha-fence.path
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Have systemd forget removed units
  ansible.builtin.systemd_service:
    daemon_reload: true
