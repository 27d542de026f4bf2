---
- name: Hash the oauth2-proxy binary on the controller
  ansible.builtin.stat:
    path: "{{ oauth2_proxy_binary }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __oauth2_proxy_controller_binary
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the checksum of the oauth2-proxy binary
  ansible.builtin.assert:
    that: __oauth2_proxy_controller_binary.stat.checksum | default('missing') == oauth2_proxy_binary_sha256
    fail_msg: >-
      oauth2_proxy: oauth2_proxy_binary ({{ oauth2_proxy_binary }}) has sha256
      {{ __oauth2_proxy_controller_binary.stat.checksum | default('(no such file)') }}, but oauth2_proxy_binary_sha256 is
      {{ oauth2_proxy_binary_sha256 }}. Build it with `langflow-ha bundle build --only sso`, or correct the variable.
    quiet: true

- name: Create the oauth2-proxy group
  ansible.builtin.group:
    name: langflow-ha-sso
    system: true
  register: __oauth2_proxy_group

- name: Create the oauth2-proxy user
  ansible.builtin.user:
    name: langflow-ha-sso
    group: langflow-ha-sso
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Install the oauth2-proxy binary
  ansible.builtin.copy:
    src: "{{ oauth2_proxy_binary }}"
    dest: /usr/local/bin/oauth2-proxy
    owner: root
    group: root
    mode: "0755"
    validate: "%s --version"
  register: __oauth2_proxy_installed
  notify: Restart oauth2-proxy
