---
- name: Check the overload variables
  ansible.builtin.import_tasks: check.yml
  when: overload_enabled | bool

- name: Create the overload receiver's key and certificate
  ansible.builtin.import_tasks: install.yml
  when: overload_enabled | bool

- name: Configure the overload receiver
  ansible.builtin.import_tasks: configure.yml
  when: overload_enabled | bool

- name: Set the state of the overload receiver service
  ansible.builtin.import_tasks: service.yml
