---
# Preflight checks this too, but upgrades and rollbacks install without preflight.
- name: Check the LangFlow release's lock file and known flaws
  langflow_site_lock:
    directory: "{{ langflow_lock_directory }}"
    requirements: "{{ langflow_extra_requirements }}"
    system: "{{ langflow_system }}"
    version: "{{ langflow_version }}"

- name: Check whether LangFlow is running
  ansible.builtin.command: systemctl status --lines=0 --no-pager langflow.service
  register: __langflow_status
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check whether the LangFlow release is fully installed
  ansible.builtin.stat:
    path: "{{ __langflow_release_dir }}/.complete"
  register: __langflow_complete

- name: Install Python and the database drivers for LangFlow
  ansible.builtin.apt:
    name: "{{ __langflow_packages }}"
    state: present
    update_cache: true
    cache_valid_time: 3600
    lock_timeout: 600
  vars:
    __langflow_packages: [python3, python3-pymssql, python3-pymysql]
  when: __langflow_packages is not subset(ansible_facts['packages'] | default({}))

- name: Create the langflow group
  ansible.builtin.group:
    name: langflow
    gid: "{{ langflow_user_id if langflow_user_id | int > 0 else omit }}"
    system: true

- name: Create the langflow user
  ansible.builtin.user:
    name: langflow
    uid: "{{ langflow_user_id if langflow_user_id | int > 0 else omit }}"
    group: langflow
    system: true
    home: "{{ __langflow_home }}"
    create_home: false
    shell: /usr/sbin/nologin

- name: Create the LangFlow code directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop:
    - "{{ __langflow_releases_dir }}"
    - "{{ __langflow_lib }}"
    - "{{ __langflow_lib }}/startup"

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Install the langflow-admin command
  ansible.builtin.copy:
    src: langflow-admin
    dest: "{{ __langflow_lib }}/langflow-admin"
    owner: root
    group: root
    mode: "0755"

# The copy and the installation take minutes of CPU time and disk I/O, so serving nodes take turns: Ansible runs includes with
# different items one after the other. With `throttle`, the controller would poll for a free worker 10,000 times a second.
- name: Install the LangFlow release from the bundle
  ansible.builtin.include_tasks: install_bundle.yml
  loop: ["{{ inventory_hostname if __langflow_running else 'nodes that do not serve' }}"]
  loop_control:
    loop_var: __langflow_installing
  when: not __langflow_complete.stat.exists

- name: Record the directory of the LangFlow release for later plays
  ansible.builtin.set_fact:
    __langflow_target_release: "{{ __langflow_release_dir }}"
