---
- name: Validate the NFS server settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ nfs_server_clients | length > 0 and nfs_server_clients | reject('match', '^[0-9a-fA-F:./]+$') | list | length == 0 }}"
      message: >-
        nfs_server_clients is {{ nfs_server_clients }}: list the addresses or networks of the nodes. Host names and wildcards would admit any
        machine that claims such a name.
    - that: "{{ nfs_server_directory is match('^/[A-Za-z0-9_./-]+$') }}"
      message: 'nfs_server_directory is "{{ nfs_server_directory }}": use an absolute path of letters, digits and ._-.'
    - that: "{{ nfs_server_owner_id | int > 0 }}"
      message: "nfs_server_owner_id is {{ nfs_server_owner_id }}: use a UID above 0, because root is squashed."
    - that: "{{ 10 <= nfs_server_lease_seconds | int <= nfs_server_grace_seconds | int <= 3600 }}"
      message: >-
        nfs_server_lease_seconds is {{ nfs_server_lease_seconds }} and nfs_server_grace_seconds is {{ nfs_server_grace_seconds }}: the kernel
        accepts 10 to 3600. The grace period must not be shorter than the lease, or active clients lose their state.
  loop_control:
    label: "{{ item.message | truncate(40) }}"

# Only NFSv3 needs the portmapper and the lock daemons, and the package starts them on all interfaces.
- name: Mask the NFSv3 services
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    masked: true
  loop:
    - rpcbind.socket
    - rpcbind.service
    - rpc-statd.service

# policy_rc_d: the package must not start the server with its default settings.
- name: Install the NFS server without starting the service
  ansible.builtin.apt:
    name: "{{ __nfs_server_packages }}"
    state: present
    install_recommends: false
    update_cache: true
    cache_valid_time: 3600
    policy_rc_d: 101
    lock_timeout: 600
  vars:
    __nfs_server_packages: [nfs-kernel-server]
  when: __nfs_server_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether the NFS server is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/nfs-server.service
  register: __nfs_server_unit
  when: ansible_check_mode

- name: Check whether the NFS server is already running
  ansible.builtin.command:
    cmd: systemctl status --lines=0 --no-pager nfs-server.service
  register: __nfs_server_active
  check_mode: false
  changed_when: false
  # 3: the unit is inactive; 4: the unit does not exist yet.
  failed_when: __nfs_server_active.rc not in [0, 3, 4]
