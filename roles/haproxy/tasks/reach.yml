---
- name: Check whether HAProxy reaches LangFlow without TLS
  ansible.builtin.command:
    argv: [grep, --quiet, "^    server .*:7860 ", /etc/haproxy/haproxy.cfg]
  register: __haproxy_clear
  changed_when: false
  failed_when: false
  check_mode: false

- name: Prepare HAProxy's switch to TLS
  when: __haproxy_clear.rc == 0 and not ansible_check_mode
  block:
    - name: Check that HAProxy reaches LangFlow's TLS ports
      ansible.builtin.wait_for:
        host: "{{ item.1.address }}"
        port: "{{ item.0.port }}"
        timeout: 30
        msg: >-
          {{ inventory_hostname }} cannot reach port {{ item.0.port }} of {{ item.1.name }}, so it still uses LangFlow without TLS.
          Run site.yml for all nodes, and open the ports of docs/ports.md in any firewall between them.
      loop: "{{ haproxy_servers | backend_sets(haproxy_server_port, {}, haproxy_tenants) | subelements('servers') }}"
      loop_control:
        label: "{{ item.1.name }}:{{ item.0.port }}"

    # It has the former ports, and only a reload corrects them.
    - name: Delete the server states of a stopped HAProxy
      ansible.builtin.file:
        path: /var/lib/haproxy/state/servers
        state: absent
      when: __haproxy_was.rc != 0
