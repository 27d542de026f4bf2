---
- name: Hash the VictoriaLogs binary on the controller
  ansible.builtin.stat:
    path: "{{ log_store_binary }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __log_store_controller_binary
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the checksum of the VictoriaLogs binary
  ansible.builtin.assert:
    that: __log_store_controller_binary.stat.checksum | default('missing') == log_store_binary_sha256
    fail_msg: >-
      log_store: log_store_binary ({{ log_store_binary }}) has sha256
      {{ __log_store_controller_binary.stat.checksum | default('(no such file)') }}, but log_store_binary_sha256 is {{ log_store_binary_sha256 }}.
      Build it with `langflow-ha bundle build --only logs`, or correct the variable.
    quiet: true

- name: Create the log store user
  ansible.builtin.user:
    name: langflow-ha-logs
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
  register: __log_store_user

- name: Install the VictoriaLogs binary
  ansible.builtin.copy:
    src: "{{ log_store_binary }}"
    dest: "{{ __log_store_program }}"
    owner: root
    group: root
    mode: "0755"
    validate: "%s -version"
  register: __log_store_installed
  notify: Restart the log store

- name: Install the script that sets aside damaged logs
  ansible.builtin.copy:
    src: set-aside-damaged-day
    dest: "{{ __log_store_repair }}"
    owner: root
    group: root
    mode: "0755"

# haproxy.service stays disabled unless another role needs it.
- name: Check whether HAProxy is already installed
  ansible.builtin.stat:
    path: /usr/sbin/haproxy
  register: __log_store_haproxy

- name: Install HAProxy without starting haproxy.service
  ansible.builtin.apt:
    name: haproxy
    install_recommends: false
    policy_rc_d: 101
    cache_valid_time: 86400
    lock_timeout: 600
  when: not __log_store_haproxy.stat.exists

- name: Disable haproxy.service at boot
  ansible.builtin.systemd_service:
    name: haproxy.service
    enabled: false
  when: not __log_store_haproxy.stat.exists and not ansible_check_mode

# HAProxy reads the certificate only at startup.
- name: Read the checksum of the node certificate
  ansible.builtin.stat:
    path: "{{ log_store_tls_directory }}/node.crt"
    checksum_algorithm: sha256
  register: __log_store_certificate
