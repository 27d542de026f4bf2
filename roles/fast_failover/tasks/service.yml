---
# In check mode on a new node, the unit does not exist yet. A node without a database may never have had it.
- name: Check whether the fencing path unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-fence.path
  register: __fast_failover_fence_unit
  when: ansible_check_mode or not __fast_failover_fences

- name: Start and enable the fencing path unit
  systemd_unit:
    name: langflow-ha-fence.path
    enabled: true
    state: started
    daemon_reload: true
  when:
    - __fast_failover_fences
    - not ansible_check_mode or __fast_failover_fence_unit.stat.exists

- name: Stop and disable the fencing path unit
  ansible.builtin.systemd_service:
    name: langflow-ha-fence.path
    enabled: false
    state: stopped
  when:
    - not __fast_failover_fences
    - __fast_failover_fence_unit.stat.exists
