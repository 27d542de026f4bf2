---
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Install the langflow-ha-site-files command
  ansible.builtin.template:
    src: langflow-ha-site-files.j2
    dest: "{{ __site_files_command }}"
    owner: root
    group: root
    mode: "0755"

- name: Install rclone
  ansible.builtin.apt:
    name: rclone
    state: present
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  when: "'rclone' not in ansible_facts['packages'] | default({})"

- name: Create the state directory of the file replication
  ansible.builtin.file:
    path: "{{ __site_files_state }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
