---
- name: Start and enable Patroni
  systemd_unit:
    name: patroni.service
    state: started
    enabled: true
    daemon_reload: true

# Patroni's leader race decides which member bootstraps the cluster.
- name: Wait until this PostgreSQL member is the leader or streaming
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode
