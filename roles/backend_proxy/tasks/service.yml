---
- name: Start and enable the backend proxy
  systemd_unit:
    name: backend-proxy.service
    state: started
    enabled: true
    daemon_reload: true
  register: __backend_proxy_started
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode

- name: Wait for the backend proxy to start
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
