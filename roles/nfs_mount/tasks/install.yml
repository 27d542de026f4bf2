---
- name: Validate the NFS mount settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ nfs_mount_directory is match('^(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+$') }}"
      message: 'nfs_mount_directory is "{{ nfs_mount_directory }}": use an absolute path other than /, with only letters, digits and ._-.'
    - that: "{{ not nfs_mount_managed or (nfs_mount_server is match('^[A-Za-z0-9.:-]+$') and nfs_mount_export is match('^/')) }}"
      message: >-
        nfs_mount_server is "{{ nfs_mount_server }}" and nfs_mount_export is "{{ nfs_mount_export }}": set the server and the absolute path that
        it exports, or set nfs_mount_managed to false.
    - that: "{{ nfs_mount_owner_id | int > 0 }}"
      message: "nfs_mount_owner_id is {{ nfs_mount_owner_id }}: use a UID above 0, because NFS servers squash root."
    - that: "{{ not nfs_mount_managed or 'soft' not in nfs_mount_options }}"
      message: "nfs_mount_options contains soft: writes could fail halfway while the server is unavailable. Use hard."
  loop_control:
    label: "{{ item.message | truncate(40) }}"

- name: Install Python for the share check
  ansible.builtin.apt:
    name: python3
    state: present
    update_cache: true
    cache_valid_time: 3600
    lock_timeout: 600
  when: "'python3' not in ansible_facts['packages'] | default({})"

# Only NFSv3 needs the portmapper and the lock daemons, and the package starts them on all interfaces.
- name: Mask the NFSv3 services
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    masked: true
  loop:
    - rpcbind.socket
    - rpcbind.service
    - rpc-statd.service
  when: nfs_mount_managed

- name: Install the NFS client
  ansible.builtin.apt:
    name: "{{ __nfs_mount_packages }}"
    state: present
    install_recommends: false
    lock_timeout: 600
  vars:
    __nfs_mount_packages: [nfs-common]
  when:
    - nfs_mount_managed
    - __nfs_mount_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether the NFS share is already mounted
  ansible.builtin.command:
    cmd: systemctl status --lines=0 --no-pager {{ __nfs_mount_unit | quote }}
  register: __nfs_mount_active
  check_mode: false
  changed_when: false
  # 3: the unit is inactive; 4: the unit does not exist yet.
  failed_when: __nfs_mount_active.rc not in [0, 3, 4]
  when: nfs_mount_managed

- name: Create the directory for the NFS mount scripts
  ansible.builtin.file:
    path: "{{ __nfs_mount_lib }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Look for the program that tests the share
  ansible.builtin.stat:
    path: /usr/local/bin/langflow-ha-node
    get_checksum: false
  register: __nfs_mount_tool
  when: ansible_check_mode
