---
- name: Install the NFS server
  ansible.builtin.import_tasks: install.yml

- name: Configure the NFS server
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __nfs_server_unit.stat.exists

- name: Start the NFS server
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode or __nfs_server_unit.stat.exists
