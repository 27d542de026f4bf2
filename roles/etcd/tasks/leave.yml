---
# For a node that has already been removed from the cluster.
- name: Check whether etcd is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/etcd.service
  register: __etcd_unit

- name: Stop and disable etcd
  ansible.builtin.systemd_service:
    name: etcd.service
    state: stopped
    enabled: false
  when: __etcd_unit.stat.exists

# A removed member cannot rejoin with its old data. Without the data, the node can join as a new member.
- name: Remove the etcd data directory
  ansible.builtin.file:
    path: "{{ etcd_data_dir }}"
    state: absent
  when: __etcd_unit.stat.exists
