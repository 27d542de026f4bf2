---
# Copies, because the proxy's user cannot read the node's key, and a new group would need a restart.
- name: Copy the node's certificate and key for the backend proxy
  ansible.builtin.copy:
    src: "{{ backend_proxy_tls_directory }}/{{ item.key }}"
    remote_src: true
    dest: /etc/backend-proxy/{{ item.value }}
    owner: root
    group: haproxy
    mode: "0640"
  loop: "{{ {'node.key': 'node.crt.key', 'node.crt': 'node.crt'} | dict2items }}"
  diff: false
  register: __backend_proxy_copied
  # In check mode, a new node has no certificate yet.
  failed_when: __backend_proxy_copied is failed and not ansible_check_mode
  when: backend_proxy_inbound_ports | length > 0
