---
- name: Create the status page group
  ansible.builtin.group:
    name: langflow-ha-page
    system: true
  register: __status_page_group

- name: Create the status page user
  ansible.builtin.user:
    name: langflow-ha-page
    group: langflow-ha-page
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the checksum of the status page code
  ansible.builtin.stat:
    path: "{{ status_page_code }}"
    checksum_algorithm: sha256
  register: __status_page_code
