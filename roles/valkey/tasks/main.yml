---
- name: Validate the Valkey variables
  ansible.builtin.import_tasks: validate.yml
- name: Install Valkey, Sentinel and the unit drop-ins
  ansible.builtin.import_tasks: install.yml
- name: Prepare Valkey's TLS
  ansible.builtin.import_tasks: tls.yml
- name: Write the Valkey configuration files that the role owns
  ansible.builtin.import_tasks: configure.yml
- name: Join or bootstrap the Valkey cluster
  ansible.builtin.import_tasks: join.yml
- name: Start Valkey and Sentinel
  ansible.builtin.import_tasks: service.yml
- name: Apply the Valkey runtime settings
  ansible.builtin.import_tasks: live.yml
- name: Update the password that Valkey and Sentinel use internally
  ansible.builtin.import_tasks: password.yml
- name: Create the restricted Valkey user
  ansible.builtin.include_tasks: client.yml
  when: valkey_client_password | length > 0

- name: Check whether the Valkey server has a pending restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ __valkey_start_file }}", "/etc/systemd/system/{{ __valkey_server_unit }}.d/langflow-ha.conf"]
    unread_since: "/run/systemd/units/invocation:{{ __valkey_server_unit }}"
    unread_notify: Mark for a restart

- name: Check whether Sentinel has a pending restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["/etc/systemd/system/{{ __valkey_sentinel_unit }}.d/langflow-ha.conf"]
    unread_since: "/run/systemd/units/invocation:{{ __valkey_sentinel_unit }}"
    unread_notify: Mark for a restart
