---
- name: Install the exporter packages
  ansible.builtin.apt:
    name: "{{ __exporters_packages }}"
    state: present
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  vars:
    __exporters_packages: "{{ __exporters_wanted | map('regex_replace', '^(.*)$', 'prometheus-\\1-exporter') | list }}"
  when: __exporters_packages is not subset(ansible_facts['packages'] | default({}))

# In check mode on a new node, the packages' user and units do not exist.
- name: Check whether the exporters are installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/prometheus-{{ __exporters_wanted | last }}-exporter.service
  register: __exporters_user
