---
- name: Create the group of {{ node_daemon_name }}
  ansible.builtin.group:
    name: "{{ node_daemon_user or node_daemon_name }}"
    system: true
  register: __node_daemon_group

- name: Create the user of {{ node_daemon_name }}
  ansible.builtin.user:
    name: "{{ node_daemon_user or node_daemon_name }}"
    group: "{{ node_daemon_user or node_daemon_name }}"
    system: true
    home: "{{ node_daemon_home }}"
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the code checksum of {{ node_daemon_name }}
  ansible.builtin.stat:
    path: "{{ node_daemon_code }}"
    checksum_algorithm: sha256
  register: __node_daemon_code
