---
- name: Create the log shipper group
  ansible.builtin.group:
    name: langflow-ha-ship
    system: true

- name: Create the log shipper user
  ansible.builtin.user:
    name: langflow-ha-ship
    group: langflow-ha-ship
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the checksum of the log shipper code
  ansible.builtin.stat:
    path: "{{ log_shipper_code }}"
    checksum_algorithm: sha256
  register: __log_shipper_code
