---
- name: Create the etcd configuration directory
  ansible.builtin.file:
    path: /etc/etcd
    state: directory
    owner: root
    group: root
    mode: "0755"

# etcd has no configuration validator, so the argument specs and the assertions in install.yml validate the settings.
- name: Write the etcd configuration
  service_file:
    src: etcd.env.j2
    dest: /etc/etcd/etcd.env
    owner: root
    group: root
    mode: "0644"
  notify: Mark etcd for a restart

- name: Write the connection settings for etcdctl
  ansible.builtin.template:
    src: etcdctl.env.j2
    dest: /etc/etcd/etcdctl.env
    owner: root
    group: root
    mode: "0644"

- name: Create the etcd drop-in directory
  ansible.builtin.file:
    path: /etc/systemd/system/etcd.service.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the etcd unit's drop-in
  service_file:
    src: unit.conf.j2
    dest: /etc/systemd/system/etcd.service.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  notify: Mark etcd for a restart

- name: Create the etcd data directory
  ansible.builtin.file:
    path: "{{ etcd_data_dir }}"
    state: directory
    owner: etcd
    group: etcd
    mode: "0700"
