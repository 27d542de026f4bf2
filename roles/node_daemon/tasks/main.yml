---
- name: Install the daemon
  ansible.builtin.import_tasks: install.yml

- name: Configure the daemon
  ansible.builtin.import_tasks: configure.yml

- name: Run the daemon
  ansible.builtin.import_tasks: service.yml
