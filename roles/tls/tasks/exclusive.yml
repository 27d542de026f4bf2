---
# With this fact, later runs keep the ports without TLS closed.
- name: Create the directory of the node's local facts
  ansible.builtin.file:
    path: /etc/ansible/facts.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the local fact of TLS between the nodes
  ansible.builtin.copy:
    content: "true\n"
    dest: /etc/ansible/facts.d/langflow_ha_tls_only.fact
    owner: root
    group: root
    mode: "0644"
