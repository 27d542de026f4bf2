---
# In check mode on a new node, the code and the group do not exist yet.
- name: Write the configuration of {{ node_daemon_name }}
  ansible.builtin.template:
    src: "{{ node_daemon_config | basename | regex_replace('@[^.]+', '') }}.j2"
    dest: "{{ node_daemon_config }}"
    owner: root
    group: root
    mode: "0644"
    validate: /usr/local/bin/langflow-ha-node {{ node_daemon_program }} --check-config --config %s
  when: not ansible_check_mode or __node_daemon_code.stat.exists
  notify: "{{ node_daemon_notify }}"

- name: Write the secrets of {{ node_daemon_name }}
  ansible.builtin.template:
    src: "{{ node_daemon_secrets | basename | regex_replace('@[^.]+', '') }}.j2"
    dest: "{{ node_daemon_secrets }}"
    owner: root
    group: "{{ omit if ansible_check_mode and __node_daemon_group is changed else node_daemon_user or node_daemon_name }}"
    mode: "0640"
  no_log: "{{ node_daemon_no_log }}"
  when:
    - node_daemon_secrets | length > 0
    - not ansible_check_mode or __node_daemon_code.stat.exists
  notify: "{{ node_daemon_notify }}"

- name: Write the unit of {{ node_daemon_name }}
  service_file:
    src: "{{ node_daemon_name | regex_replace('@[^.]+', '') }}.service.j2"
    dest: /etc/systemd/system/{{ node_daemon_name }}.service
    owner: root
    group: root
    mode: "0644"
  notify: "{{ node_daemon_notify }}"
