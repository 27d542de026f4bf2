---
- name: Start Patroni
  systemd_service:
    name: patroni.service
    state: started
    enabled: true
    daemon_reload: true

# Which member founds the cluster is Patroni's own race.
- name: Wait until this member leads or streams
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode
