---
# In check mode on a new node, the units do not exist yet. A node without a database may never have had the fencing unit.
- name: Check whether the fast failover units exist
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ item }}
  loop: [langflow-ha-failover.service, langflow-ha-fence.path]
  register: __fast_failover_unit_files
  when: ansible_check_mode or not fast_failover_fence

- name: Start and enable the fast failover daemon
  systemd_service:
    name: langflow-ha-failover.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __fast_failover_unit_files.results[0].stat.exists

- name: Start and enable the fencing path unit
  systemd_service:
    name: langflow-ha-fence.path
    enabled: true
    state: started
    daemon_reload: true
  when:
    - fast_failover_fence
    - not ansible_check_mode or __fast_failover_unit_files.results[1].stat.exists

- name: Stop and disable the fencing path unit
  ansible.builtin.systemd_service:
    name: langflow-ha-fence.path
    enabled: false
    state: stopped
  when:
    - not fast_failover_fence
    - __fast_failover_unit_files.results[1].stat.exists
