---
- name: Install the NFS client and scripts
  ansible.builtin.include_tasks: install.yml
  when: nfs_mount_enabled

- name: Configure the NFS mount
  ansible.builtin.include_tasks: configure.yml
  when:
    - nfs_mount_enabled
    - nfs_mount_managed

- name: Mount the NFS share
  ansible.builtin.include_tasks: service.yml
  when:
    - nfs_mount_enabled
    - nfs_mount_managed

- name: Verify the NFS share
  ansible.builtin.include_tasks: prove.yml
  when: nfs_mount_enabled
