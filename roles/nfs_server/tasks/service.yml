---
- name: Start and enable the NFS server
  ansible.builtin.systemd_service:
    name: nfs-server.service
    state: started
    enabled: true
    daemon_reload: "{{ __nfs_server_dropin is changed or __nfs_server_dropins is changed }}"
