---
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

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

- name: Look for the code of {{ node_daemon_name }}
  ansible.builtin.stat:
    path: /usr/local/bin/langflow-ha-node
    get_checksum: false
  register: __node_daemon_code
  when: ansible_check_mode
