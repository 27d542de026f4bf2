---
- name: Install the cryptography library and OpenSSL
  ansible.builtin.apt:
    name: "{{ __tls_packages }}"
    state: present
    install_recommends: false
    lock_timeout: 600
  vars:
    __tls_packages: [python3-cryptography, openssl]
  when: __tls_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether the cryptography library is installed
  ansible.builtin.stat:
    path: /usr/lib/python3/dist-packages/cryptography
  register: __tls_library
  when: ansible_check_mode

- name: Create the group that may read the TLS key
  ansible.builtin.group:
    name: "{{ tls_group }}"
    system: true

- name: Create the TLS directory
  ansible.builtin.file:
    path: "{{ tls_directory }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
