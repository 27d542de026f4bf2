---
- name: Hash the trace collector binary on the controller
  ansible.builtin.stat:
    path: "{{ trace_collector_binary }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __trace_collector_controller_binary
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the checksum of the trace collector binary
  ansible.builtin.assert:
    that: __trace_collector_controller_binary.stat.checksum | default('missing') == trace_collector_binary_sha256
    fail_msg: >-
      trace_collector: trace_collector_binary ({{ trace_collector_binary }}) has sha256
      {{ __trace_collector_controller_binary.stat.checksum | default('(no such file)') }}, but trace_collector_binary_sha256 is
      {{ trace_collector_binary_sha256 }}. Build it with `langflow-ha bundle build --only traces`, or correct the variable.
    quiet: true

- name: Create the trace collector group
  ansible.builtin.group:
    name: langflow-ha-traces
    system: true
  register: __trace_collector_group

- name: Create the trace collector user
  ansible.builtin.user:
    name: langflow-ha-traces
    group: langflow-ha-traces
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Install the trace collector binary
  ansible.builtin.copy:
    src: "{{ trace_collector_binary }}"
    dest: "{{ __trace_collector_program }}"
    owner: root
    group: root
    mode: "0755"
    validate: "%s --version"
  register: __trace_collector_installed
  notify: Restart the trace collector

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Install the langflow-ha-trace command
  ansible.builtin.copy:
    content: |
      #!/bin/sh
      exec /usr/local/bin/langflow-ha-node trace "$@"
    dest: /usr/local/sbin/langflow-ha-trace
    owner: root
    group: root
    mode: "0755"
  when: trace_collector_store_enabled

# The collector reads the certificate only at startup.
- name: Read the checksum of the node certificate
  ansible.builtin.stat:
    path: "{{ trace_collector_tls_directory }}/node.crt"
    checksum_algorithm: sha256
  register: __trace_collector_certificate
