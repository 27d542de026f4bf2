---
- name: Give the backend proxy the node's certificate
  ansible.builtin.import_tasks: certificate.yml

- name: Check that the backend proxy can switch to TLS for Valkey
  ansible.builtin.import_tasks: reach.yml

- name: Install the backend proxy's Lua scripts
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /etc/backend-proxy/{{ item }}
    owner: root
    group: haproxy
    mode: "0640"
  loop: [wait.lua, inbound.lua]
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
