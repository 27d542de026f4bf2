---
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Check whether HAProxy is already running
  ansible.builtin.command:
    argv: [systemctl, is-active, haproxy.service]
  register: __haproxy_was
  changed_when: false
  failed_when: false
  check_mode: false

# policy_rc_d: the package must not start the daemon with its own configuration.
- name: Install the HAProxy package
  ansible.builtin.apt:
    name: "{{ __haproxy_packages }}"
    state: present
    install_recommends: false
    policy_rc_d: 101
    lock_timeout: 600
  vars:
    __haproxy_packages: [haproxy, python3]
  when: __haproxy_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether HAProxy is installed
  ansible.builtin.stat:
    path: /usr/sbin/haproxy
  register: __haproxy_binary
  when: ansible_check_mode
