---
- name: Check whether the NFS client is installed
  ansible.builtin.stat:
    path: /sbin/mount.nfs
  register: __nfs_mount_client
  when: ansible_check_mode

- name: Mount the NFS share
  when: not ansible_check_mode or __nfs_mount_client.stat.exists
  block:
    - name: Start and enable the NFS mount unit
      ansible.builtin.systemd_service:
        name: "{{ __nfs_mount_unit }}"
        state: started
        enabled: true
        daemon_reload: "{{ __nfs_mount_units is changed }}"

  rescue:
    - name: Read the NFS mount error from the journal
      ansible.builtin.command:
        argv: [journalctl, --unit, "{{ __nfs_mount_unit }}", --identifier, mount, --lines=1, --output=cat, --no-pager]
      register: __nfs_mount_output
      changed_when: false

    - name: Report the failed NFS mount
      ansible.builtin.fail:
        msg: >-
          {{ __nfs_mount_what }} (nfs_mount_server, nfs_mount_export) cannot be mounted at {{ nfs_mount_directory }}:
          {{ __nfs_mount_output.stdout or 'the mount timed out' }}. Check that the server is running, exports that path to this node over NFSv4.2
          and allows TCP port 2049.
