---
- name: Install etcd
  ansible.builtin.import_tasks: install.yml

- name: Configure the etcd member
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __etcd_unit.stat.exists

- name: Start the etcd member
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode or __etcd_unit.stat.exists

- name: Check for a pending restart of etcd
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/etcd/etcd.env, /etc/systemd/system/etcd.service.d/langflow-ha.conf]
    unread_since: /run/systemd/units/invocation:etcd.service
    unread_notify: Mark etcd for a restart
