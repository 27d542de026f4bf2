---
# A reload does not disturb clients that keep their access.
- name: Reload the NFS exports
  ansible.builtin.systemd_service:
    name: nfs-server.service
    state: reloaded
  when:
    - __nfs_server_active.rc == 0
    - not ansible_check_mode

- name: Mark the NFS server for a restart
  ansible.builtin.group_by:
    key: restart_nfs_server
  changed_when: false
  when: __nfs_server_active.rc == 0
