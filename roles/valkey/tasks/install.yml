---
# The drop-ins come before the packages: their condition (no runtime file yet) keeps the packages
# from starting either daemon with the packaged configuration.
- name: Create the Valkey drop-in directories
  ansible.builtin.file:
    path: "/etc/systemd/system/{{ item }}.d"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: ["{{ __valkey_server_unit }}", "{{ __valkey_sentinel_unit }}"]

- name: Write the Valkey server drop-in
  service_file:
    src: server.dropin.conf.j2
    dest: "/etc/systemd/system/{{ __valkey_server_unit }}.d/langflow-ha.conf"
    owner: root
    group: root
    mode: "0644"
  notify: Mark for a restart

- name: Write the Sentinel drop-in
  service_file:
    src: sentinel.dropin.conf.j2
    dest: "/etc/systemd/system/{{ __valkey_sentinel_unit }}.d/langflow-ha.conf"
    owner: root
    group: root
    mode: "0644"
  notify: Mark for a restart

- name: Install the Valkey packages
  ansible.builtin.apt:
    name: "{{ __valkey_packages }}"
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  when: __valkey_packages is not subset(ansible_facts['packages'] | default({}))

- name: Create the directory for the kit's commands
  ansible.builtin.file:
    path: "{{ __valkey_starter | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the Valkey CLI wrapper and the switchover command
  ansible.builtin.template:
    src: "{{ item.key }}.j2"
    dest: "{{ item.value }}"
    owner: root
    group: root
    mode: "0755"
  loop:
    - {key: valkey-ask, value: "{{ __valkey_starter }}"}
    - {key: valkey-switchover, value: "{{ __valkey_switchover }}"}

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

# Separate drop-ins, because a change here needs no restart.
- name: Write the drop-ins that repair torn Valkey files before each start
  ansible.builtin.template:
    src: repair.dropin.conf.j2
    dest: "/etc/systemd/system/{{ item.value }}.d/langflow-ha-repair.conf"
    owner: root
    group: root
    mode: "0644"
  loop:
    - {key: server, value: "{{ __valkey_server_unit }}"}
    - {key: sentinel, value: "{{ __valkey_sentinel_unit }}"}

- name: Check whether the Valkey CLI is installed
  ansible.builtin.stat:
    path: "{{ __valkey_cli }}"
  register: __valkey_cli_stat
  when: ansible_check_mode
