---
# Root-owned and read-only, so that no files land on the local disk while the share is not mounted.
- name: Create the NFS mount point
  ansible.builtin.file:
    path: "{{ nfs_mount_directory }}"
    state: directory
    owner: root
    group: root
    mode: "0555"
  when: __nfs_mount_active.rc != 0

- name: Install the NFS mount retry script
  ansible.builtin.template:
    src: mount-again.j2
    dest: "{{ __nfs_mount_lib }}/mount-again"
    owner: root
    group: root
    mode: "0755"

# The retry unit comes first, because the mount unit names it in OnFailure=.
- name: Write the NFS mount and retry units
  service_file:
    src: "{{ item.src }}"
    dest: "/etc/systemd/system/{{ item.name }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - {src: langflow-ha-mount-again.service.j2, name: langflow-ha-mount-again.service}
    - {src: share.mount.j2, name: "{{ __nfs_mount_unit }}"}
  loop_control:
    label: "{{ item.name }}"
  register: __nfs_mount_units
  notify: Mark the share for a new mount
