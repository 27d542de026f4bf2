---
# Other users may traverse it, because the health agents have a directory inside. LangFlow's subdirectory is private.
- name: Create the NFS export directory
  ansible.builtin.file:
    path: "{{ nfs_server_directory }}"
    state: directory
    owner: "{{ nfs_server_owner_id }}"
    group: "{{ nfs_server_owner_id }}"
    mode: "0711"

- name: Create the NFS server configuration directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop:
    - /etc/exports.d
    - /etc/nfs.conf.d
    - /etc/systemd/system/nfs-server.service.d
    - /etc/systemd/system/nfs-mountd.service.d
    - /etc/systemd/system/nfsdcld.service.d

- name: Write the NFS server configuration
  service_file:
    src: nfs.conf.j2
    dest: /etc/nfs.conf.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
    # nfsconf prints errors but still exits with 0.
    validate: sh -c '! nfsconf --file "$0" --dump 2>&1 >/dev/null | grep .' %s
  notify: Mark the NFS server for a restart

- name: Make the NFS server wait for the listen address
  ansible.builtin.template:
    src: wait.conf.j2
    dest: /etc/systemd/system/nfs-server.service.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  register: __nfs_server_dropin

- name: Make systemd restart failed NFS helper daemons
  ansible.builtin.template:
    src: restart.conf.j2
    dest: "/etc/systemd/system/{{ item }}.service.d/langflow-ha.conf"
    owner: root
    group: root
    mode: "0644"
  loop:
    - nfs-mountd
    - nfsdcld
  register: __nfs_server_dropins

# exportfs has no dry run. It parses the file in private namespaces, which discard its changes.
- name: Write the NFS export
  ansible.builtin.template:
    src: langflow-ha.exports.j2
    dest: /etc/exports.d/langflow-ha.exports
    owner: root
    group: root
    mode: "0644"
    validate: >-
      unshare --mount --net sh -ec 'mount -t tmpfs none /var/lib/nfs; mount -t tmpfs none /etc/exports.d;
      mount --bind "$0" /etc/exports; exportfs -r; exportfs -s | grep -qF "$1"' %s {{ nfs_server_directory }}
  notify: Reload the NFS exports
