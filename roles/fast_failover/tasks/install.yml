---
- name: Create the langflow-ha-failover group
  ansible.builtin.group:
    name: langflow-ha-failover
    system: true

- name: Create the langflow-ha-failover user
  ansible.builtin.user:
    name: langflow-ha-failover
    group: langflow-ha-failover
    system: true
    home: /var/lib/langflow-ha-failover
    create_home: false
    shell: /usr/sbin/nologin

- name: Read the checksum of the fast failover code
  ansible.builtin.stat:
    path: "{{ fast_failover_code }}"
    checksum_algorithm: sha256
  register: __fast_failover_code
