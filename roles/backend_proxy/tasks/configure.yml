---
- name: Install the backend proxy's Lua script
  ansible.builtin.copy:
    src: wait.lua
    dest: /etc/backend-proxy/wait.lua
    owner: root
    group: haproxy
    mode: "0640"
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode
  notify: Reload the backend proxy

- name: Write the backend proxy's configuration
  ansible.builtin.template:
    src: haproxy.cfg.j2
    dest: /etc/backend-proxy/haproxy.cfg
    owner: root
    group: haproxy
    mode: "0640"
    validate: /usr/sbin/haproxy -c -f %s
  no_log: "{{ backend_proxy_no_log }}"
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode
  notify: Reload the backend proxy
