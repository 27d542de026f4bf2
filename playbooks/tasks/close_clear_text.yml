---
# After an interrupted run and a reboot, HAProxy has the former ports from its saved states. A reload corrects them.
- name: Reload HAProxy before the ports without TLS close
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: reload
  when: __is.balancer and not ansible_check_mode

- name: Remove the ports without TLS from the firewall
  ansible.builtin.include_role:
    name: firewall
  vars:
    __clear_text_open: false
    __pgbouncer_open: "{{ __pgbouncer }}"

- name: Create the directory of the node's local facts
  ansible.builtin.file:
    path: /etc/ansible/facts.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Record that the node needs only the TLS ports
  ansible.builtin.copy:
    content: "true\n"
    dest: /etc/ansible/facts.d/langflow_ha_tls_only.fact
    owner: root
    group: root
    mode: "0644"
