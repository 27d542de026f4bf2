---
# apt takes a second even when nothing is missing. With these facts, roles call apt only for missing packages.
- name: Read which packages are installed
  ansible.builtin.package_facts:
    manager: apt

- name: Install the common packages
  ansible.builtin.apt:
    name: "{{ __base_packages }}"
    state: present
    install_recommends: false
    lock_timeout: 600
  vars:
    __base_packages: "{{ base_packages + (['chrony'] if base_time_sync_enabled else []) }}"
  when: __base_packages is not subset(ansible_facts['packages'])
