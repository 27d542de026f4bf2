---
- name: Check whether the backend proxy reaches Valkey without TLS
  ansible.builtin.command:
    argv: [grep, --line-regexp, --quiet, "    tcp-check connect", /etc/backend-proxy/haproxy.cfg]
  register: __backend_proxy_clear
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that the backend proxy reaches Valkey's TLS port
  ansible.builtin.wait_for:
    host: "{{ item.address }}"
    port: "{{ backend_proxy_valkey_tls_port }}"
    timeout: 30
    msg: >-
      {{ inventory_hostname }} cannot reach port {{ backend_proxy_valkey_tls_port }} of {{ item.name }}, so it still uses Valkey without TLS.
      Run site.yml for all nodes, and open the ports of docs/ports.md in any firewall between them.
  loop: "{{ backend_proxy_valkey_members if __backend_proxy_clear.rc == 0 and not ansible_check_mode else [] }}"
  loop_control:
    label: "{{ item.name }}"
