---
# The prometheus package provides promtool, which validates the web configuration.
- name: Install the Alertmanager packages
  ansible.builtin.apt:
    name: "{{ __alertmanager_packages }}"
    state: present
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  vars:
    __alertmanager_packages: [prometheus-alertmanager, prometheus]
  when: __alertmanager_packages is not subset(ansible_facts['packages'] | default({}))

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

# In check mode on a new node, the package's user and validator do not exist.
- name: Check whether Alertmanager is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/prometheus-alertmanager.service
  register: __alertmanager_unit
