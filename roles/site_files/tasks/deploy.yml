---
- name: Install the file replication
  ansible.builtin.import_tasks: install.yml

- name: Configure the file replication
  ansible.builtin.import_tasks: configure.yml

- name: Run the file replication
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending restart of the file server
  ansible.builtin.include_role:
    name: unread
  vars:
    unread_files: ["{{ __site_files_config }}", "/etc/systemd/system/{{ __site_files_server }}"]
    unread_since: /run/systemd/units/invocation:{{ __site_files_server }}
    unread_notify: Restart the file server
  when: site_files_directory | length > 0
