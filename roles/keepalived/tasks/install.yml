---
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Check whether Keepalived is already running
  ansible.builtin.command:
    argv: [systemctl, is-active, keepalived.service]
  register: __keepalived_was
  changed_when: false
  failed_when: false
  check_mode: false

# policy_rc_d: the package must not start the daemon before it has our configuration.
- name: Install the Keepalived packages
  ansible.builtin.apt:
    name: "{{ __keepalived_packages }}"
    state: present
    install_recommends: false
    policy_rc_d: 101
    lock_timeout: 600
  vars:
    __keepalived_packages: [keepalived, iproute2, nftables, python3]
  when: __keepalived_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether Keepalived is installed
  ansible.builtin.stat:
    path: /usr/sbin/keepalived
  register: __keepalived_binary
  when: ansible_check_mode

- name: Create the user for Keepalived tracking scripts
  ansible.builtin.user:
    name: keepalived_script
    system: true
    shell: /usr/sbin/nologin
    home: /nonexistent
    create_home: false
