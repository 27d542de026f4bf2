---
# Stopping the mount first stops the units that need it, which may finish their work.
- name: Unmount the NFS share
  ansible.builtin.systemd_service:
    name: "{{ __nfs_mount_unit }}"
    state: stopped
    daemon_reload: true

- name: Mount the NFS share
  ansible.builtin.systemd_service:
    name: "{{ __nfs_mount_unit }}"
    state: started
