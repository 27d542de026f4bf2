---
# A check of a first run has no unit yet, a node without a database may never have had that of the fence.
- name: Look for the units
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ item }}
  loop: [langflow-ha-failover.service, langflow-ha-fence.path]
  register: __fast_failover_unit_files
  when: ansible_check_mode or not fast_failover_fence

- name: Start the daemon
  systemd_service:
    name: langflow-ha-failover.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __fast_failover_unit_files.results[0].stat.exists

- name: Wait for requests of a fence
  systemd_service:
    name: langflow-ha-fence.path
    enabled: true
    state: started
    daemon_reload: true
  when:
    - fast_failover_fence
    - not ansible_check_mode or __fast_failover_unit_files.results[1].stat.exists

- name: Stop waiting for a fence
  ansible.builtin.systemd_service:
    name: langflow-ha-fence.path
    enabled: false
    state: stopped
  when:
    - not fast_failover_fence
    - __fast_failover_unit_files.results[1].stat.exists
