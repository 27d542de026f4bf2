---
- name: Restart the NFS server
  ansible.builtin.systemd_service:
    name: nfs-server.service
    state: restarted
    daemon_reload: true
