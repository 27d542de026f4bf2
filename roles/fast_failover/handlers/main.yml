---
# Restarts immediately, because no quorum or traffic depends on the daemon. If the primary dies during the restart, the failover takes Patroni's ttl,
# as it would without the daemon.
- name: Restart the failover daemon
  systemd_unit:
    name: langflow-ha-failover.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Restart the fence path unit
  systemd_unit:
    name: langflow-ha-fence.path
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Reload systemd after removing the failover units
  ansible.builtin.systemd_service:
    daemon_reload: true
