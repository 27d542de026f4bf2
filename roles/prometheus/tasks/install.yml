---
- name: Install the Prometheus package
  ansible.builtin.apt:
    name: "{{ __prometheus_packages }}"
    state: present
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  vars:
    __prometheus_packages: [prometheus]
  when: __prometheus_packages is not subset(ansible_facts['packages'] | default({}))

- name: Install the script that sets aside damaged metrics
  ansible.builtin.copy:
    src: set-aside-damaged-data
    dest: "{{ __prometheus_repair }}"
    owner: root
    group: root
    mode: "0755"

# In check mode on a new node, the package's user and promtool do not exist yet.
- name: Check whether the Prometheus package is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/prometheus.service
  register: __prometheus_unit
